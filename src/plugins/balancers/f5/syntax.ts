import type { BalancerSyntax } from '../../../input/read/balancers/detect.js';
import { looksLikeTmos, parseTmos } from './tmos/parse.js';

export const syntax: BalancerSyntax = {
  name: 'tmos',
  matches: (_first, text) => looksLikeTmos(text),
  statement: /ltm (?:pool|virtual) +\S/,
  parse: parseTmos,
};
