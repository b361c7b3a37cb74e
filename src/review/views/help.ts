import { type Line, line } from '../../report/text/paint.js';
import { hang } from '../../report/text/wrap.js';
import { EVERYWHERE, IN_TABLES, KEYS, type KeyHelp, keyWords } from '../keys.js';
import { bodyRows, type HelpScreen, type Screen, type State } from '../state.js';
import { filled } from './row.js';
import { isClusterScreen } from '../cluster/state.js';

const TITLES: Readonly<Record<Screen['name'], string>> = {
  findings: 'FINDINGS',
  finding: 'ONE FINDING',
  timeline: 'TIMELINE',
  plan: 'PLAN',
  pods: 'PODS OF A STEP',
  tries: 'WHAT IF',
  runbook: 'RUNBOOK',
  standing: 'STANDING RISKS',
  nodes: 'NODES',
  workloads: 'WORKLOADS',
  waves: 'WAVES',
  staged: 'STAGED CHOICES',
  workload: 'THE HARMS OF ONE WORKLOAD',
  drain: 'ONE DRAIN',
  accept: 'ACCEPT A FINDING',
  accepted: 'ACCEPTED FINDINGS',
  diff: 'BEFORE WRITING',
  text: 'A TEXT',
  export: 'EXPORT',
  help: 'HELP',
};

const ABOUT: readonly string[] = [
  'To enter a change, press + (what if), or i, m or = (plan):',
  '  set loadBalancers/NAME/serviceDownAction reset      a field of the inventory',
  '  set steps/STEP/duration 10m                         a field of a step',
  '  wait 5m after STEP, gate etcd-healthy after STEP    an additional step',
  '  restart kube-proxy after STEP, restart kubelet on NODE before STEP',
  '  move STEP before STEP   lose HOST at STEP (simulated, never saved)',
  'Tab completes. Changes are applied to a copy of your files and then simulated, so the chart shows the effect of the saved patch.',
  'No file is written until you confirm its diff with y. A file that has changed on disk is never overwritten.',
];

/** All keys of all screens, and how changes are typed. The keys of an open node table or runbook come first. */
export function helpLines({ size, look, stack }: State): readonly Line[] {
  const columns = Math.min(size.columns, 110);
  const part = (title: string, keys: readonly KeyHelp[]): Line[] => [
    line(title, 'bold'),
    ...keys.flatMap(([key, does]) => hang(`  ${keyWords(key, look.unicode).padEnd(20)}`, does, columns, 22).map((text) => line(text))),
    line(''),
  ];
  const screens = Object.keys(KEYS) as Screen['name'][];
  const ofRunbook: Screen['name'][] = stack.at(-2)?.name === 'runbook' || stack.at(-2)?.name === 'standing' ? ['runbook', 'standing'] : [];
  const first = stack.some(isClusterScreen) ? screens.filter((name) => isClusterScreen({ name })) : ofRunbook;
  const parts = (names: readonly Screen['name'][]): Line[] =>
    names.flatMap((name) => [...part(TITLES[name], KEYS[name]), ...(name === 'nodes' ? part('EVERY TABLE', IN_TABLES) : [])]);
  return [
    ...parts(first),
    ...part('EVERYWHERE', EVERYWHERE),
    line('CHANGES', 'bold'),
    ...ABOUT.flatMap((text) => (text.startsWith('  ') ? [line(text)] : hang('', text, columns, 0).map((row) => line(row)))),
    line(''),
    ...parts(screens.filter((name) => !first.includes(name))),
  ];
}

export function view(state: State, { top }: HelpScreen): Line[] {
  const room = bodyRows(state.size);
  return filled(helpLines(state).slice(top, top + room), room);
}
