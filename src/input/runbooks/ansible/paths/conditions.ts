/** Turns the conditions of tasks into branches. */
import {
  type Arm,
  cordons,
  everyPart,
  FAILURE,
  mayUndo,
  type Part,
  QUERY,
  STATUS,
  type StepPart,
  stepsIn,
  SUCCESS,
} from '../../../../model/procedure.js';
import { check } from '../../paths/effects.js';
import { placeAt } from '../../problems.js';
import type { FileSpan } from '../../runbook.js';
import { claimsOf, enclosed, operandsOf } from '../claims.js';
import { membersByName } from '../group-names.js';
import { isTemplate } from '../jinja/evaluate.js';
import { textOf } from '../jinja/values.js';
import { block, jump, limitHosts, newLabel, type Position, type Source, stepAt } from './reading.js';
import { HOST } from './stand-ins.js';
import { isChoice, SKIPPED_STATUS, sourceOf, statusOf, truthAfter, truthIn, withRevisions, wordsOf } from './values.js';

/** The name of the host equals a value that all hosts share. */
const SELECTS_ONE_HOST = /^(?:(?:inventory|ansible)_hostname\w* ?==.*|.*== ?(?:inventory|ansible)_hostname\w*)$/;

const SELECTS_HOSTS = /\b(?:(?:inventory|ansible)_hostname|group_names)/;

export const selectsOneHost = (condition: unknown): boolean =>
  claimsOf(textOf(condition)).some(({ subject, values, isNegated }) => {
    const comparison = values?.length === 1 ? `${subject} ==` : subject;
    return !isNegated && SELECTS_ONE_HOST.test(comparison) && !/\b(?:or|if)\b/.test(subject);
  });

const IN_GROUP =
  /^(?:inventory_hostname in \(?groups(?:\.get\(['"]|\.|\[['"])([\w-]+)(?![\w-]|.*\[[-:\d])|['"]([\w-]+)['"] in group_names$)/;

/** A test for a group leaves as many hosts as a play for that group has. An exclusion leaves all the others. */
const mayLeaveOneHost = (condition: string): boolean =>
  claimsOf(condition).some(({ subject, isNegated }) => {
    if (isNegated || !SELECTS_HOSTS.test(subject)) return false;
    const groupOf = (test: string): string | undefined =>
      IN_GROUP.exec(enclosed(test) ?? test)
        ?.slice(1)
        .find(Boolean);
    return operandsOf(subject, 'or')
      .map(groupOf)
      .every((group) => group === undefined || membersByName(group) === 'first-control-plane');
  });

interface Test {
  readonly position: Position;
  readonly at: FileSpan;
  /** The parts that come before a jump which a value without a known meaning has caused. */
  readonly ifOpaque: (condition: string) => Part[];
}

/** A branch on the value of a condition that has no logical operator. */
function onValue(condition: string, { position, at }: Test, ifTrue: readonly Part[], ifFalse: readonly Part[]): Part[] {
  const [claim, other] = claimsOf(condition);
  const { subject, values = [], isNegated } = claim && !other ? claim : { subject: condition, isNegated: false };
  const [equal, unequal] = isNegated ? [ifFalse, ifTrue] : [ifTrue, ifFalse];
  const arms = [...(values.length > 0 ? values : ['true']).map((value) => ({ value, parts: equal })), { parts: unequal }];
  if (position.reading.flags.has(subject)) return [{ kind: 'branch', on: subject, arms }];
  const on = withRevisions(subject, position);
  return [isChoice(condition, position, at) ? { kind: 'branch', on, isChoice: true, arms } : { kind: 'branch', on: QUERY + on, arms }];
}

function jumpOnAtom(condition: string, truth: boolean, label: number, test: Test): Part[] {
  const { position, at } = test;
  function jumpFor(known: boolean | undefined): Part[] {
    if (known !== undefined) return known === truth ? [jump(label)] : [];
    const leaving = [...test.ifOpaque(condition), jump(label)];
    return truth ? onValue(condition, test, leaving, []) : onValue(condition, test, [], leaving);
  }
  const known = truthIn(condition, position, at);
  const name = wordsOf(condition).find((word) => position.reading.results.has(word));
  if (known !== undefined || name === undefined) return jumpFor(known);
  const truthFor = (status: string): boolean | undefined => truthAfter(condition, name, status, position, at);
  if (truthFor(SUCCESS) !== undefined && position.reading.results.get(name)!.found) return jumpFor(truthFor(SUCCESS));
  // The variable has the status of the last host of an earlier play.
  if (!position.play.registered.has(name)) return jumpFor(undefined);
  function armFor(value: string): Arm {
    const readsFailure = value === FAILURE && truthFor(value) === undefined;
    const reading = readsFailure ? [check('outcome', undefined, { at: placeAt(at), host: undefined, canFail: false })] : [];
    return { value, parts: [...reading, ...jumpFor(truthFor(value))] };
  }
  return [{ kind: 'branch', on: statusOf(name), arms: [SUCCESS, FAILURE, SKIPPED_STATUS].map(armFor) }];
}

/** Goes to the label if the condition has this truth value. */
function jumpIf(written: string, truth: boolean, label: number, test: Test): Part[] {
  const condition = written.trim().replaceAll(/\s+/g, ' ');
  test.position.scope.batch.run.context.spend(test.at, 0.1);
  if (isTemplate(condition) || condition.includes(' if ')) return jumpOnAtom(condition, truth, label, test);
  for (const operator of ['or', 'and']) {
    const operands = operandsOf(condition, operator);
    if (operands.length === 1) continue;
    if (truth === (operator === 'or')) return operands.flatMap((operand) => jumpIf(operand, truth, label, test));
    const stay = newLabel(test.position);
    const staying = operands.slice(0, -1).flatMap((operand) => jumpIf(operand, !truth, stay, { ...test, ifOpaque: () => [] }));
    return [block(stay, [...staying, ...jumpIf(operands.at(-1)!, truth, label, test)])];
  }
  if (/^not\b/.test(condition)) return jumpIf(condition.slice('not'.length), !truth, label, test);
  const inner = enclosed(condition);
  return inner === undefined ? jumpOnAtom(condition, truth, label, test) : jumpIf(inner, truth, label, test);
}

const endsInFailure = (parts: readonly Part[]): boolean =>
  parts.some((part) => part.kind === 'assignment' && part.name === STATUS && part.value === FAILURE);

/** What a condition that skips tasks depends on. */
interface Reason {
  readonly source?: Source | 'choice';
  /** It reads nothing that a task has learned from the cluster or from other hosts. */
  readonly isOfHost?: boolean;
}

function reasonOf(condition: string, position: Position, at: FileSpan): Reason {
  const looksFurther = (word: string): boolean =>
    /^(?:lookup|query|q|hostvars)$/.test(word) || /^(?:cluster|cordon)$/.test(position.reading.sources.get(word) ?? '');
  const source = isChoice(condition, position, at) ? 'choice' : sourceOf(condition, position);
  return { source, isOfHost: !wordsOf(condition).some(looksFurther) };
}

/**
 * What a path gets that skips these parts for a reason that is not understood. The condition may say in other words that the work was
 * skipped too, or that the node is healthy.
 */
export function insteadOf(parts: readonly Part[], { reading, nodes }: Position, at: FileSpan, { source, isOfHost }: Reason = {}): Part[] {
  const steps = stepsIn(parts);
  const site = { at: placeAt(at), host: undefined, canFail: false };
  const drain = steps.find(({ effect }) => effect === 'drain');
  if (drain && source === 'cordon') return [check('cordon', drain.node, site)];
  if (steps.some(cordons)) return [];
  const mayUncordon = (step: StepPart): boolean =>
    step.effect === 'unread' && (reading.hasOptionalCordon || (step.node === undefined && mayUndo(step)));
  const uncordon = steps.find((step) => step.effect === 'uncordon' || mayUncordon(step));
  if (uncordon && (reading.hasOptionalCordon || source !== 'host')) return [stepAt('unread', uncordon.node, at)];
  if (endsInFailure(parts) && isOfHost && source !== 'choice') return [check('unknown', nodes.get(HOST), site)];
  const checks = endsInFailure(parts) ? source !== 'choice' : everyPart(parts).some(({ kind }) => kind === 'check' || kind === 'pause');
  const [node, other] = new Set(everyPart(parts).flatMap((part) => (part.kind === 'check' ? [part.node ?? '*'] : [])));
  return checks ? [check('unknown', node === '*' || other ? undefined : node, site)] : [];
}

/** Runs `parts` if all conditions hold, and `otherwise` if not. */
export function guarded(
  conditions: readonly unknown[],
  position: Position,
  at: FileSpan,
  read: () => Part[],
  otherwise: Part[] = [],
): Part[] {
  const open = conditions.map((condition) => [condition, truthIn(condition, position, at)] as const).filter(([, truth]) => !truth);
  if (open.some(([, truth]) => truth === false)) return otherwise;
  if (open.length === 0) return read();
  const [skip, end] = [newLabel(position), newLabel(position)];
  // The conditions are evaluated before the tasks assign anything, and what replaces the tasks is known only afterwards.
  const skipping: { reason: Reason; body: Part[] }[] = [];
  function ifOpaque(condition: string): Part[] {
    skipping.push({ reason: reasonOf(condition, position, at), body: [] });
    return [block(newLabel(position), skipping.at(-1)!.body)];
  }
  const tests = open.flatMap(([condition]) => jumpIf(textOf(condition), false, skip, { position, at, ifOpaque }));
  const parts = read();
  if (parts.length === 0) return otherwise;
  for (const { reason, body } of skipping) body.push(...insteadOf(parts, position, at, reason));
  position.reading.hasOptionalCordon ||= stepsIn(parts).some(cordons);
  const texts = open.map(([condition]) => textOf(condition));
  const limit = texts.some(selectsOneHost) ? 'one' : texts.some(mayLeaveOneHost) && 'some';
  if (limit) limitHosts(parts, limit, position);
  return [block(end, [block(skip, [...tests, ...parts, jump(end)]), ...otherwise])];
}
