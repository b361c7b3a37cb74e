/** Puts the upgrades that a runbook only asks for among its steps. */
import { parseCommand } from '../../commands/parse.js';
import { BY_PROVIDER } from '../../commands/resolve/cluster-upgrades.js';
import { leavesOf } from '../../groups.js';
import type { RunbookStep } from '../../runbook.js';
import { isDisruptive } from '../../shell/steps.js';
import { disruptionsOf } from '../disruptions.js';
import { report, type Session } from '../session.js';
import { commandedUpgrades, upgradesControlPlane } from './commanded.js';
import { controllerUpgrades } from './controllers.js';
import { type PlacedSteps, providerUpgrade } from './provider.js';
import { requestsOf, type UpgradeRequest } from './requests.js';
import { isHosted } from './text.js';

const INFRASTRUCTURE_TOOL = /^(?:terraform|tofu|terragrunt|pulumi)$/;

/** An apply that may carry a new version: it replaces nothing, and is not limited to other resources. */
function appliesInfrastructure({ document: { action, command } }: RunbookStep): boolean {
  if (action !== 'run') return false;
  const text = String(command);
  const targets = text.match(/-target[= ]\S+/g) ?? [];
  return (
    parseCommand(text).calls.some(({ program, looksDisruptive }) => INFRASTRUCTURE_TOOL.test(program) && looksDisruptive) &&
    !/\b(?:destroy|replace)\b/.test(text) &&
    targets.every((target) => /cluster|node|pool|module\.[\w-]+\W*$/.test(target) && !/add_?on|helm/.test(target))
  );
}

function upgradesOf(session: Session, steps: readonly RunbookStep[], requests: readonly UpgradeRequest[]): PlacedSteps[] {
  const { inventory } = session;
  if (isHosted(inventory)) return providerUpgrade(session, requests, commandedUpgrades(steps, inventory));
  return disruptionsOf(steps, inventory).some(({ kind }) => kind === 'upgrade') ? [] : controllerUpgrades(session, requests);
}

/** The step that an upgrade replaces: the command that applies the change if that is the next disruption, and else the request itself. */
function placeOf(steps: readonly RunbookStep[], request: number): number {
  const start = Math.max(request, steps.findIndex(upgradesControlPlane));
  const next = steps.findIndex((step, index) => index > start && leavesOf([step]).some(isDisruptive));
  return next >= 0 && appliesInfrastructure(steps[next]!) ? next : start;
}

export function withRequestedUpgrades(session: Session, steps: RunbookStep[]): RunbookStep[] {
  const requests = requestsOf(session);
  if (requests.size === 0) return steps;
  const written = steps.filter((step) => !requests.has(step));
  const added = new Map<number, RunbookStep[]>();
  let index = 0;
  for (const { request, steps: upgrade } of upgradesOf(session, written, [...requests.values()])) {
    const position = steps.findIndex((step) => requests.get(step) === request);
    index = Math.max(index, placeOf(steps, position));
    added.set(index, [...(added.get(index) ?? []), ...upgrade]);
    const message = request.file
      ? `this is simulated as the upgrade that ${request.file} declares, without your edit`
      : BY_PROVIDER.message;
    report(session, request.at, 'warning', message, 'make the change in the repository, and check it with premortem diff');
  }
  return steps.flatMap((step, index) => {
    const isReplaced = requests.has(step) || (added.has(index) && appliesInfrastructure(step));
    return [...(isReplaced ? [] : [step]), ...(added.get(index) ?? [])];
  });
}
