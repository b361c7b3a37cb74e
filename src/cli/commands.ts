import type { Command } from './command.js';
import { COLLECT, GATE, IMPACT } from './definitions/cluster.js';
import { DRAINABLE, UPGRADABLE, WAVES } from './definitions/maintenance.js';
import { FIX, IMPORT, LINT, LSP, REVIEW, SIMULATE } from './definitions/plans.js';
import { BASELINE, DIFF, MERGE } from './definitions/reports.js';
import { COMPLETION, EXPLAIN, INIT, RULES, SCHEMA, TEST } from './definitions/tools.js';

/** The commands by their use, in the order of the help. The build makes a chunk of each dynamic import in this file. */
export const COMMANDS_BY_USE: Readonly<Record<string, readonly Command[]>> = {
  'lint a change plan': [
    { ...LINT, load: () => import('./commands/lint.js') },
    { ...INIT, load: () => import('./commands/init.js') },
    { ...COLLECT, load: () => import('./commands/collect.js') },
    { ...FIX, load: () => import('./commands/fix.js') },
    { ...SIMULATE, load: () => import('./commands/simulate.js') },
    { ...IMPORT, load: () => import('./commands/import.js') },
    { ...LSP, load: () => import('./commands/lsp.js') },
  ],
  'check a pull request': [
    { ...DIFF, load: () => import('./commands/diff.js') },
    { ...BASELINE, load: () => import('./commands/baseline.js') },
    { ...MERGE, load: () => import('./commands/merge.js') },
  ],
  'review a maintenance in the terminal': [
    { ...REVIEW, load: () => import('./commands/review.js') },
    { ...DRAINABLE, load: () => import('./commands/drainable.js') },
    { ...WAVES, load: () => import('./commands/waves.js') },
    { ...UPGRADABLE, load: () => import('./commands/upgradable.js') },
    { ...IMPACT, load: () => import('./commands/impact.js') },
    { ...GATE, load: () => import('./commands/gate.js') },
  ],
  'rules and tools': [
    { ...EXPLAIN, load: () => import('./commands/explain.js') },
    { ...RULES, load: () => import('./commands/rules.js') },
    { ...TEST, load: () => import('./commands/test.js') },
    { ...SCHEMA, load: () => import('./commands/schema.js') },
    { ...COMPLETION, load: () => import('./commands/completion.js') },
  ],
};

export const COMMANDS: readonly Command[] = Object.values(COMMANDS_BY_USE).flat();
