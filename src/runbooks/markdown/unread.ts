/** Marks the instructions that ask for a change but do not become steps. */
import { looksDisruptive } from '../commands/steps.js';
import { setAside } from './accounting/labels.js';
import { kindsNamed } from './disruptions.js';
import { isHeading, type Surroundings } from './intent.js';
import { changesCluster, type Clause } from './prose/clauses.js';
import { COMPONENT } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import { report, type Session } from './session.js';
import { isCommand } from './transcript.js';
import { says } from './words/words.js';
import { targetOf } from './prose/targets.js';

const changesSomething = (text: string): boolean => isCommand(text) && looksDisruptive(text.replaceAll(/[<>]/g, ''));

export function reportUnread(session: Session, clause: Clause, { at, text: source }: Sentence, around: Surroundings): void {
  const { text, target, verb, documents } = clause;
  if (verb?.action === 'wait' && documents?.length === 0 && !text.includes(COMMAND))
    report(session, at, 'info', 'this wait is not understood and takes no time in the simulation');
  if (!changesCluster(clause) || documents) return;
  const kinds = kindsNamed(text);
  const named = target?.kind === 'named' ? target.nodes : undefined;
  const isAboutCluster =
    target !== undefined || says(text, 'machine', 'infrastructure') || /\bpods?\b/i.test(text) || text.search(COMPONENT) >= 0;
  const isNoun = isHeading(around) ? !isAboutCluster : says(text.split(' ', 3).join(' '), 'finite') || /: ~?\d|^`[\w-]+`: /.test(source);
  const introduces = !kinds.includes('reboot') && !kinds.includes('shutdown') && around.details.split('\n').some(changesSomething);
  if (isNoun || (kinds.length === 0 && !isAboutCluster) || (introduces && (named ?? []).every((node) => around.details.includes(node))))
    return;
  // "Upgrade the workers last" needs commands to say how. A reboot may be a step of its own, unless it stands outside the steps.
  const isOutside = around.kind === 'title' || around.kind === 'overview' || around.isRemark;
  const isUpgrade = verb!.action === 'upgrade' && kinds.length === 0;
  if (isOutside && !isUpgrade && kinds.length === 0 && !named) return;
  const severity = (kinds.length > 0 || named) && around.kind !== 'title' ? 'error' : 'warning';
  setAside(session, at, isUpgrade || isOutside ? 'description' : 'not understood', {
    ...(/\bnode ?(?:group|pool)/i.test(text) && { nodes: targetOf('workers', session.inventory)!.nodes }),
    kinds: isUpgrade ? ['upgrade'] : kinds,
    problem: { severity, message: 'this instruction is not understood and is not simulated' },
  });
}
