/** The upgrade of a managed cluster. Its provider does the same whether Terraform, a pipeline or a web console starts it. */
import { PROVISIONERS } from '../../../addons/registry.js';
import { compareMinors, compareVersions, parseVersion, type Version } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import { forEachNode } from '../../groups.js';
import { givenVersion } from '../placeholders.js';
import { report, type Session } from '../session.js';
import type { CommandedUpgrades } from './commanded.js';
import type { UpgradeRequest } from './requests.js';

export interface PlacedSteps {
  readonly request: UpgradeRequest;
  readonly steps: readonly RunbookStep[];
}

/** The first version of the text that the cluster does not have yet. Later ones are reported. */
function statedVersion(session: Session, requests: readonly UpgradeRequest[], running: Version | undefined): string | undefined {
  const [first, ...later] = requests.flatMap(({ at, version: text = '' }) => {
    const version = parseVersion(text);
    return version && (!running || compareVersions(version, running) > 0) ? { at, version } : [];
  });
  for (const { at } of later.filter(({ version }) => compareMinors(version, first!.version) !== 0))
    report(session, at, 'warning', `only the upgrade to ${first!.version.text} is simulated`, 'choose with --var VERSION=VERSION');
  return first?.version.text;
}

function targetVersion(session: Session, requests: readonly UpgradeRequest[], at: FileSpan, isMinorUpgrade: boolean): string | undefined {
  const { context, inventory } = session;
  const running = parseVersion(inventory.kubernetesVersion ?? '');
  const stated = givenVersion(session) ?? statedVersion(session, requests, running);
  if (stated !== undefined) return stated;
  const version = running && `${running.major}.${isMinorUpgrade ? running.minor + 1 : `${running.minor}.${running.patch}`}`;
  context.report({
    at,
    severity: version ? 'info' : 'error',
    message: version ? `the target version is assumed to be ${version}` : 'the target version is unknown, so this upgrade is not simulated',
    advice: 'pass --var VERSION=VERSION',
    ...(!version && { missingVariables: ['VERSION=VERSION'] }),
  });
  return version;
}

const pooledNodes = ({ nodes }: Inventory): string[] =>
  nodes.filter((node) => !PROVISIONERS.some(({ mayReplaceAfterUpgrade }) => mayReplaceAfterUpgrade(node))).map(({ name }) => name);

function upgradeNodes({ controlPlane }: Inventory, nodes: readonly string[], to: string, at: FileSpan): RunbookStep {
  const upgrade = { action: 'upgrade', component: 'kubelet', to };
  if (controlPlane?.managed) return { at, document: { ...upgrade, nodes } };
  const drain = { action: 'drain', flags: { ignoreDaemonsets: true, deleteEmptydirData: true, force: true } };
  const steps = [drain, { ...upgrade, gate: 'node-ready' }, { action: 'uncordon' }].map((document) => ({ at, document }));
  return forEachNode(nodes, 1, steps, at);
}

/** Nodes cannot get such a version before the control plane has it. */
function isNewerMinor(version: string, { kubernetesVersion = '' }: Inventory): boolean {
  const [target, running] = [parseVersion(version), parseVersion(kubernetesVersion)];
  return target !== undefined && running !== undefined && compareMinors(target, running) > 0;
}

/** An edit says better than a heading or an instruction where an upgrade starts. */
const firstOf = (requests: readonly UpgradeRequest[]): UpgradeRequest | undefined => requests.find(({ isEdit }) => isEdit) ?? requests[0];

/** Beside commands that replace nodes, a heading such as "Upgrade the cluster" may only be their title. */
function withoutTitles(session: Session, requests: readonly UpgradeRequest[], untouched: readonly string[]): UpgradeRequest[] {
  const titles = requests.filter(({ isHeading, scope }) => isHeading && scope !== 'control-plane');
  const others = requests.filter((request) => !titles.includes(request));
  const advice = 'if the provider upgrades the others, write "Upgrade the node pools" as a step';
  if (titles[0] && untouched.length > 0 && others.every(({ scope }) => scope === 'control-plane'))
    report(session, titles[0].at, 'warning', 'this upgrade is simulated only for the nodes that commands act on', advice);
  return others;
}

/** The parts of the upgrade that no command carries out: the control plane first, then the nodes. */
export function providerUpgrade(session: Session, all: readonly UpgradeRequest[], commanded: CommandedUpgrades): PlacedSteps[] {
  const { inventory } = session;
  const untouched = commanded.pools ? [] : pooledNodes(inventory).filter((name) => !commanded.drained.has(name));
  const requests = commanded.isManual ? withoutTitles(session, all, untouched) : all;
  const start = firstOf(requests.filter(({ scope }) => scope !== 'nodes'));
  const later = requests.slice(start ? requests.indexOf(start) : 0);
  const ofNodes = firstOf(later.filter(({ scope }) => scope === 'nodes')) ?? firstOf(later.filter(({ scope }) => scope === 'cluster'));
  const nodes = ofNodes ? untouched : [];
  const first = (commanded.controlPlane ? undefined : start) ?? (nodes.length > 0 ? ofNodes : undefined);
  if (!first) return [];
  const version = commanded.version ?? targetVersion(session, requests, first.at, start !== undefined || commanded.controlPlane);
  if (version === undefined) return [];
  const to = `v${version.replace(/^v/, '')}`;
  const controlPlane = !commanded.controlPlane &&
    (first === start || isNewerMinor(to, inventory)) && {
      request: first,
      steps: [{ at: first.at, document: { action: 'upgrade', component: 'control-plane', to } }],
    };
  return [
    controlPlane || [],
    nodes.length > 0 ? { request: ofNodes!, steps: [upgradeNodes(inventory, nodes, to, ofNodes!.at)] } : [],
  ].flat();
}
