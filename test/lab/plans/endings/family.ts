import type { Family } from '../observe.js';
import { type GeneratedEnding, generateEnding } from './generate.js';
import { startHosts } from './hosts.js';

export const ENDINGS: Family<GeneratedEnding> = { generate: generateEnding, startHosts };
