/** What the commands of a plan turn off and on. */
import { isBalancer } from '../../../../kubernetes/balancers/vendors.js';
import { isControlPlaneProcess } from '../../../../kubernetes/platforms/components.js';
import { type Call, callsOf } from '../../../../model/effects.js';
import type { ActionStep, Plan } from '../../../../model/plan.js';
import { coversSubject } from '../../../../model/toggle.js';
import { definedFields, omit } from '../../../../model/values.js';
import { formatCommand } from '../../../../source/shell.js';
import { invocationsAt, type PlanSource } from '../../content/work-content.js';
import { parseCommand } from '../parse.js';
import { asInert } from '../reassess.js';
import { rewriteActions } from './rewrite.js';

/** To resume what the plan itself has paused only restores the start. Any other resumption may start unknown work. */
export function withOwnResumptions(plan: Plan): Plan {
  const paused: string[] = [];
  function resolve(call: Call): Call {
    const { toggles = [], effect, unknownFlags } = call;
    const pauses = toggles.filter(({ kind }) => kind === 'paused');
    paused.push(...pauses.flatMap(({ isOn, subject }) => (isOn ? [] : subject)));
    const isOwn = pauses.length > 0 && pauses.every(({ isOn, subject }) => isOn && paused.some((own) => coversSubject(own, subject)));
    if (!isOwn || effect.kind !== 'unknown' || unknownFlags) return call;
    return asInert(omit(call, ['description', 'risks', 'footprint']));
  }
  return rewriteActions(plan, (step) => {
    const calls = callsOf(step).map(resolve);
    return calls.some((call, index) => call !== callsOf(step)[index]) ? [{ ...step, effects: { ...step.effects!, calls } }] : undefined;
  });
}

function standsFor({ effect, together }: Call, { component = '', operation }: ActionStep): boolean {
  const isStaticPod = component === 'etcd' || isControlPlaneProcess(component);
  if (effect.kind === 'manifests') return isStaticPod && effect.operation === operation && (effect.component ?? component) === component;
  if (effect.kind !== 'host-step' || effect.document.operation !== operation) return false;
  return effect.document.component === component || together?.includes(component) === true;
}

/** A step that stops or starts a component no longer has its command, which decides what goes with it and whether a boot undoes it. */
export function withBootEffects(plan: Plan, source: PlanSource): Plan {
  const known = new Map<string, Call[]>();
  function callsAt({ at }: ActionStep): Call[] {
    return known.getOrInsertComputed(`${at.file}${at.pointer}`, () => {
      const invoked = invocationsAt(at, source).flatMap(({ shell }) => (shell ? formatCommand(shell.command) : []));
      const typed = [...(plan.typed?.values() ?? [])].filter(({ place }) => place.pointer.startsWith(`${at.pointer}/`));
      return [...new Set([...invoked, ...typed.map(({ text }) => text)])].flatMap((text) => parseCommand(text).calls);
    });
  }
  return rewriteActions(plan, (step) => {
    if (step.action !== 'restart' || (step.operation === undefined && !isBalancer(step.component))) return undefined;
    const call = callsAt(step).find((one) => standsFor(one, step));
    if (call?.effect.kind === 'manifests' && step.operation === 'stop') return [{ ...step, survivesBoot: true }];
    const { toggles, together } = call ?? {};
    return (toggles ?? together) && [{ ...step, ...definedFields({ toggles, together }) }];
  });
}
