/** In order: each step has the facts that it needs. */
import { type Fact, type Need, type OrderFault, type Procedure, type StepPart, stepsIn } from '../../../model/procedure.js';
import { numberOf } from '../nodes.js';
import type { Outcome } from '../outcomes.js';
import { type Event, followPaths } from '../paths.js';

interface Provided {
  readonly fact: Fact;
  readonly step: StepPart;
  readonly hasFailed: boolean;
}

interface Unmet {
  readonly need: Need;
  readonly step: StepPart;
}

interface Ledger {
  /** The latest provider of each fact. */
  readonly provided: readonly Provided[];
  readonly unmet: readonly Unmet[];
}

const keyOf = ({ provided, unmet }: Ledger): string =>
  [...provided.map(({ fact, hasFailed }) => `${numberOf(fact)}${hasFailed ? '!' : ''}`), ...unmet.map(({ need }) => numberOf(need))].join();

const meets = ({ name, node }: Fact, need: Need): boolean =>
  need.facts.includes(name) && (node === undefined || need.node === undefined || node === need.node);

const isSame = (a: Fact, b: Fact): boolean => a.name === b.name && a.node === b.node;

export function brokenDependencies({ parts }: Procedure): Outcome[] {
  const outcomes: Outcome[] = [];
  const needed = new Set(stepsIn(parts).flatMap(({ needs = [] }) => needs.flatMap(({ facts }) => facts)));

  function report(fault: OrderFault | undefined, { need, step }: Unmet, attempt?: StepPart): void {
    if (fault) outcomes.push({ property: 'in-order', fault, place: step.at, step, attempt, node: need.node });
  }

  function afterStep(ledger: Ledger, step: StepPart, hasFailed: boolean): Ledger {
    const { provides = [], revokes = [], needs = [] } = step;
    const own = provides.filter(({ name }) => needed.has(name)).map((fact) => ({ fact, step, hasFailed }));
    if (own.length + revokes.length + needs.length === 0) return ledger;
    const isReplaced = ({ fact }: Provided): boolean => [...provides, ...revokes].some((other) => isSame(fact, other));
    const provided = [...ledger.provided.filter((one) => !isReplaced(one)), ...own];
    const unmet: Unmet[] = [];
    for (const earlier of ledger.unmet)
      if (own.some(({ fact }) => meets(fact, earlier.need))) report(earlier.need.ifLate, earlier, step);
      else unmet.push(earlier);
    for (const need of needs) {
      const provider = (need.isLater ? own : provided).findLast(({ fact }) => meets(fact, need));
      if (provider?.hasFailed) report(need.ifFailed, { need, step }, provider.step);
      if (!provider && (need.ifMissing ?? need.ifLate)) unmet.push({ need, step });
    }
    return { provided, unmet };
  }

  function after(ledger: Ledger, event: Event): Ledger {
    if (event.kind === 'end') for (const one of ledger.unmet) report(one.need.ifMissing, one);
    return event.kind === 'step' ? afterStep(ledger, event.part, event.hasFailed) : ledger;
  }

  if (needed.size > 0) followPaths<Ledger>(parts, { initial: { provided: [], unmet: [] }, keyOf, after });
  return outcomes;
}
