import { isAbsolute, join } from 'node:path';
import { normalizePath } from '../discovery/files.js';
import type { Layer } from './layers.js';
import type { ConfiguredPlan } from '../../engine/policy/settings.js';

export const plansIn = ({ config, file, folder }: Layer): ConfiguredPlan[] =>
  (config.plans ?? []).map((entry, index) => {
    const { path, vars = {}, args = [] } = typeof entry === 'string' ? { path: entry } : entry;
    return { path: normalizePath(isAbsolute(path) ? path : join(folder, path)), vars, args, place: { file, pointer: `/0/plans/${index}` } };
  });
