/** `systemctl` with several components, which a runbook may later start one by one. */
import { broadestComponent, distributionOn, SIMULATED_COMPONENTS } from '../../kubernetes/platforms/components.js';
import type { SimpleCommand } from '../../source/shell.js';

/** One command for each unit. Undefined if a single step stands for all of them, or if one is no component. */
export function commandsByUnit(command: SimpleCommand): SimpleCommand[] | undefined {
  const [program = '', verb = '', ...operands] = command.words;
  if (program !== 'systemctl' || !/^(?:stop|start|restart)$/.test(verb)) return undefined;
  const units = [...new Set(operands.map((unit) => unit.replace(/\.service$/, '')))];
  if (units.length < 2 || !units.every((unit) => SIMULATED_COMPONENTS.has(unit))) return undefined;
  const broadest = broadestComponent(units);
  if (broadest !== undefined && (verb === 'restart' || distributionOn(broadest) !== undefined)) return undefined;
  return units.map((unit) => ({ ...command, words: [program, verb, unit] }));
}
