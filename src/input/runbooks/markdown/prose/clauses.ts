/** Splits an instruction into clauses of one verb each. A clause is understood only if every word of it is. */
import type { Inventory } from '../../../../model/inventory.js';
import { PATCHING, withoutCommand } from '../../../../model/stand-ins.js';
import type { StepDocument } from '../../../../model/step-document.js';
import { pattern, says, sourceIn, sourceOf } from '../words/words.js';
import { zh } from '../words/zh.js';
import { DURATION, durationOf, paceOf, type Target, targetOf, unknownHost, withoutPace } from './targets.js';
import { componentPattern, DISRUPTION, gatesIn, isFiller, isImperative, isStatement, type Verb, VERBS } from './vocabulary.js';
import { declaredSteps } from '../../documents.js';

export interface Clause {
  readonly text: string;
  /** Absent if the clause is not an instruction. */
  readonly verb?: Verb;
  readonly target: Target | undefined;
  /** Without nodes. Absent if the clause is not understood. */
  readonly documents?: readonly StepDocument[] | undefined;
}

const ANY_VERB = VERBS.map(({ words }) => words.source).join('|');
const BOUNDARY = new RegExp(
  String.raw`([,:，：、&+/→]|->| [-–—] |${sourceOf('then')})\s{0,3}(?=(?:(?:now|please|safely|gracefully) |${sourceIn(zh.serial)}|${sourceIn(zh.concurrent)}){0,2}(?:${ANY_VERB})|perform |swap |change )|[;；。\n]`,
  'i',
);
const INTERVAL = pattern('interval');
export const DRAIN: StepDocument = { action: 'drain', flags: { ignoreDaemonsets: true } };
const VERSION = /\bv?(1\.\d+\.\d+)\b/;
/** A remark in parentheses that does not add to the instruction or limit it. */
const ASIDE = /\((?![^()]*\b(?:not|no|except|only|twice|again|also|and|then|same)\b)[^()]*\)/gi;
const CHECK = VERBS.find(({ action }) => action === 'check')!;
const CONDITION = pattern('once');

function componentName(word: string): string {
  const name = word.toLowerCase().replace(/api[- ]server/, 'apiserver');
  return name === 'container runtime' ? 'containerd' : name.replace(/^(?=api|sched|controller)/, 'kube-');
}

function waitDocuments(action: string, written: string): StepDocument[] {
  // How long a wait for something else usually takes.
  const object = written.replace(/(?<=\b(?:for|until) [a-z].{0,100})(?:\([^()]*\d|\b(?:usually|typically|takes)\b).*/i, '');
  const gates = gatesIn(object.replaceAll(DURATION, '').replace(pattern('limit'), '')).map(
    (gate): StepDocument => ({ action: 'gate', gate }),
  );
  const duration = action === 'wait' && !says(object, 'limit') && durationOf(object);
  return duration ? [...gates, { action: 'wait', duration }] : gates;
}

/** The workload that a phrase consists of. */
function workloadIn(object: string, { workloads }: Inventory): string | undefined {
  const phrase = object.toLowerCase();
  const name = phrase.match(/[a-z\d][\w.-]*/g)?.find((word) => word === 'coredns' || workloads.some((one) => one.name === word));
  return name && isFiller(phrase.replace(/deployment|statefulset|daemonset/, '').replace(name, '')) ? name : undefined;
}

function documentsOf(action: string, object: string, text: string, inventory: Inventory): StepDocument[] | undefined {
  if (action === 'wait' || action === 'check') return waitDocuments(action, object);
  if (action === 'notify') return [];
  const components = (object.match(componentPattern()) ?? []).map(componentName);
  const rest = object.replaceAll(componentPattern(), '');
  if (action === 'upgrade') {
    const version = VERSION.exec(rest)?.[1];
    if (components.length === 0 && says(text.replace(/master/i, ''), 'controlPlane')) components.push('control-plane');
    if (!version || components.length === 0 || !isFiller(rest.replace(VERSION, '').replace(pattern('controlPlane'), ''))) return undefined;
    return components.map((component) => ({ action, component, to: `v${version}` }));
  }
  if (action === 'backup') return components.includes('etcd') ? [{ action }] : [];
  if (!isFiller(rest)) {
    const workload = workloadIn(object, inventory);
    if (workload && action === 'evict') return [{ action, pods: workload }];
    return workload && action === 'restart' && !targetOf(text, inventory) ? [{ action: 'rollout', workload }] : undefined;
  }
  if (action === 'patch') return components.length === 0 ? [{ action: 'run', command: withoutCommand(PATCHING.work) }] : undefined;
  if (components.length > 0)
    return action === 'restart' || action === 'stop' || action === 'start'
      ? components.map((component) => ({ action: 'restart', component, ...(action !== 'restart' && { operation: action }) }))
      : undefined;
  if (action === 'drain' || action === 'evict') return [DRAIN];
  if (action === 'other' || action === 'stop' || says(object, 'software')) return undefined;
  return declaredSteps([{ action: action === 'restart' ? 'reboot' : action, ...(says(text, 'abrupt') && { mode: 'abrupt' }) }]);
}

function parseClause(text: string, inventory: Inventory, visited: readonly string[]): Clause {
  const core = text.replace(pattern('purpose'), (explanation) => (targetOf(explanation, inventory) ? explanation : ''));
  const target = targetOf(withoutPace(core), inventory, visited);
  const rest = target?.rest ?? withoutPace(core);
  if (CONDITION.test(rest.trim()) && !DISRUPTION.test(rest))
    return { text, target, verb: CHECK, documents: waitDocuments('check', rest.trim().replace(CONDITION, '')) };
  const [verb] = VERBS.filter(({ words }) => words.test(rest)).sort((a, b) => rest.search(a.words) - rest.search(b.words));
  if (!verb) return { text, target };
  const before = rest.slice(0, rest.search(verb.words));
  const object = rest.replace(verb.words, ' ');
  const read = (phrase: string): StepDocument[] | undefined => documentsOf(verb.action, phrase, text, inventory);
  const documents = read(object) ?? (DISRUPTION.test(object) || unknownHost(object) ? undefined : read(object.replaceAll(ASIDE, '')));
  // After an article or before another verb, "drain" and "reboot" are nouns.
  const isNoun = /\b(?:the|an?|to|this|for|pods|workloads)\s+$|^\W*(?:the|an?|to) \S+ $/i.test(before.replace(/ {2,}$/, '.'));
  const isOtherScript = /[\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Cyrillic}]/u.test(text);
  const isInstruction =
    !isNoun && !isOtherScript && isFiller(before.replaceAll(componentPattern(), '')) && (documents !== undefined || !isStatement(core));
  return isInstruction ? { text, verb, target, documents } : { text, target };
}

/** Whether a verb belongs to the description before it, as in "AWS will cordon and drain the node" and "When we need to reboot". */
function continues(described: string, link: string): boolean {
  if (/^(?:and|[&+/→]|->)$/i.test(link)) return described !== '' && !/^\W*(?:you|we)\b/i.test(described);
  if (/^\W*(?:if|when)\b[^,]*$/i.test(described)) return link.endsWith(' to');
  return /^(?:,|then)$/i.test(link) && /\b(?:will|would|can|may|to)\b/i.test(described) && isStatement(described);
}

export function clausesOf(text: string, inventory: Inventory, visited: readonly string[] = []): Clause[] {
  const pace = paceOf(text, 2) === undefined ? ' one at a time' : '';
  const parts = text
    .replaceAll(/\b(shut|power|turn) ((?:the )?[\w.-]+) (?:back )?(down|off|on)\b/gi, '$1 $3 $2')
    .replace(/\bmove (\S+) off\b/i, 'evict $1 from')
    .replace(INTERVAL, (_, ...durations: string[]) => `${pace}; wait ${durations.slice(0, 3).join('')}`)
    .split(BOUNDARY);
  let described = '';
  return parts.flatMap((part, index) => {
    if (index % 2 === 1 || part.trim() === '') return [];
    const clause = parseClause(part.trim(), inventory, visited);
    const isContinued = continues(described, parts[index - 1] ?? '');
    if (isContinued) described += ` ${part}`;
    else described = (clause.verb && !CONDITION.test(part)) || isImperative(part) || isFiller(clause.target?.rest ?? part) ? '' : part;
    return isContinued ? { text: clause.text, target: clause.target } : clause;
  });
}

export const changesCluster = ({ verb }: Clause): boolean => verb !== undefined && !['wait', 'check', 'notify'].includes(verb.action);
