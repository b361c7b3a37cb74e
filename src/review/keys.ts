import type { Screen } from './state.js';

export type KeyHelp = readonly [keys: string, does: string];

const MOVE: readonly KeyHelp[] = [
  ['j k ↓ ↑', 'next, previous'],
  ['g G', 'first, last'],
  ['space ^d ^u', 'page down, half a page down, up'],
];

const STAGING: readonly KeyHelp[] = [
  ['u', 'undo'],
  ['W', 'save'],
];

/** Keys that work in every table about a cluster. */
export const IN_TABLES: readonly KeyHelp[] = [
  ['/TEXT', 'the rows with these words; a node is also found by its pods'],
  ['/!TEXT', 'the rows without this text'],
  ['/-l SELECTOR', 'the rows of the nodes with these labels'],
  ['s S', 'sort by the next column, reverse the order'],
  ['i', 'the row in full, and what was not checked'],
  ['c', 'the table as text, to copy or save'],
  ['Esc', 'clear the filter, then the marks'],
  ...MOVE.slice(0, 2),
  ['PgDn PgUp ^d ^u', 'page down, up; half a page down, up'],
];

/** Keys that work on every screen without a text field. */
export const EVERYWHERE: readonly KeyHelp[] = [
  ['1 2 3 4', 'findings, timeline, plan, what if'],
  ['5', 'the text of a runbook, with what each line was taken for'],
  ['6 7 8 9', 'the nodes, the workloads in their way, the waves, the staged choices'],
  ['[ ]', 'previous, next plan or cluster'],
  ['F', 'fix: search for a plan that passes, and show its diff'],
  ['o', 'show the files with or without the trial changes'],
  ['a', 'accept the selected finding, with a reason'],
  ['A', 'list accepted findings with reason and expiry'],
  ['V', 'what was proved about the procedure'],
  ['m', 'the selected finding as Markdown, to copy or save'],
  ['x', 'export: the report, a text for the change ticket, the patch'],
  ['?', 'this help'],
  ['Esc', 'back'],
  ['^z', 'suspend (resume with fg)'],
  ['q  ^c', 'quit'],
];

/** The keys of each screen, most useful first. The bottom line shows as many as fit. */
export const KEYS: Readonly<Record<Screen['name'], readonly KeyHelp[]>> = {
  findings: [['Enter', 'open'], ['w', 'what if'], ['a', 'accept'], ['/', 'search'], ['f', 'filter'], ['s', 'sort'], ...MOVE],
  finding: [
    ['Tab', 'next cause'],
    ['w', 'what if'],
    ['d', 'dependents'],
    ['a', 'accept'],
    ['m', 'Markdown'],
    ['e', 'explain the rule'],
    ['j k', 'scroll'],
    ...MOVE.slice(1),
  ],
  timeline: [
    ['h l ← →', 'time'],
    ['n N', 'events'],
    ['j k', 'row'],
    ['Enter', 'open it'],
    ['P', 'pods'],
    ['w', 'what if'],
    ['J K', 'scroll the state'],
    ['H L', 'larger steps'],
    ['0 $', 'start, end of the plan'],
  ],
  plan: [
    ['j k', 'step'],
    ['P', 'pods'],
    ['c', 'card'],
    ['Enter', 'timeline'],
    ['i', 'insert a step'],
    ['m', 'move the step'],
    ['=', 'set a field'],
    ['J K', 'scroll'],
    ['w', 'what if'],
  ],
  pods: [['j k', 'scroll'], ['h l ← →', 'step'], ['n N', 'batch'], ...MOVE.slice(1)],
  tries: [
    ['Space', 'try'],
    ['+', 'another change'],
    ['W', 'save'],
    ['d', 'discard all'],
    ['o', 'toggle changes'],
    ['j k', 'choose'],
    ['J K', 'scroll'],
  ],
  runbook: [
    ['n N', 'next, previous item, the worst first'],
    ['r', 'apply the repair of a mistake'],
    ['h', 'answer: the command changes nothing in the cluster'],
    ['s', 'answer: it stops a node, a component or a workload'],
    ['w', 'answer: it waits for something'],
    ['E', 'give such an answer everywhere, as a row of commands in premortem.yaml'],
    ['y s r c', 'a guess about prose: it is right, no step, a step, or to be corrected'],
    ['a', 'accept it for this plan, with a reason'],
    ['t', 'list the standing risks'],
    ['e', 'open $EDITOR at this line'],
    ['Enter', 'the item in full'],
    ...STAGING,
    ...MOVE,
  ],
  standing: [['t', 'tolerate'], ['T', 'all outages'], ['Space', 'mark'], ...STAGING],
  nodes: [['Enter', 'open'], ['t', 'its harms'], ['/', 'filter'], ['s', 'sort'], ['Space', 'mark'], ...STAGING],
  workloads: [
    ['Enter', 'open'],
    ['R', 'remedies'],
    ['t', 'tolerate'],
    ['T', 'all'],
    ['Space', 'mark'],
    ['n', 'mark the namespace'],
    ['/', 'filter'],
    ['s', 'sort'],
    ...STAGING,
  ],
  waves: [
    ['W', 'save'],
    ['r', 'add a command'],
    ['b', 'reboot'],
    ['m', 'size'],
    ['t', 'its harms'],
    ['u', 'undo'],
    ['v', 'confirm that the listed volumes are disposable'],
    ['p', 'leave load balancers, and prepare every workload'],
    ['P', 'maintain managed pools in place'],
  ],
  staged: [['Space', 'unstage'], ...STAGING],
  workload: [['Space', 'stage'], ['t', 'tolerate'], ['c', 'copy'], ...STAGING, ['Esc', 'back'], ['i', 'the choice in full']],
  drain: [
    ['Enter', 'fold'],
    ['Tab', 'section'],
    ['/', 'search'],
    ['c', 'copy'],
    ['t', 'its harms'],
    ['n N', 'next, previous match'],
    ...MOVE.slice(0, 2),
  ],
  accept: [
    ['Tab ↓ ↑', 'field'],
    ['Enter', 'next field, then the diff'],
    ['Esc', 'back without writing'],
  ],
  accepted: [['D', 'withdraw'], ['e', 'explain the rule'], ...MOVE],
  diff: [
    ['y', 'write it'],
    ['n Esc', 'back without writing'],
    ['j k', 'scroll'],
  ],
  text: [
    ['c', 'copy'],
    ['W', 'save to a file'],
    ['j k', 'scroll'],
    ['Esc', 'back'],
  ],
  export: [
    ['Enter', 'preview'],
    ['j k', 'choose'],
    ['Esc', 'back'],
  ],
  help: [
    ['j k', 'scroll'],
    ['Esc', 'back'],
  ],
};

const ARROWS: Readonly<Record<string, string>> = { '↓': 'down', '↑': 'up', '←': 'left', '→': 'right' };

/** Spells out arrows if the terminal lacks Unicode. */
export const keyWords = (keys: string, unicode: boolean): string => (unicode ? keys : keys.replace(/[↓↑←→]/g, (arrow) => ARROWS[arrow]!));
