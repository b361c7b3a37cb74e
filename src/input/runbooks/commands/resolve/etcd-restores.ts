/**
 * The restore of etcd from a snapshot: each member stops, gives up its data, and restores the same file
 * (https://etcd.io/docs/v3.6/op-guide/recovery/). A command that does not fit that procedure stays a doubt.
 */
import { NO_TIME } from '../../../../model/duration.js';
import { type Call, callsOf, type MemberChange } from '../../../../model/effects.js';
import { etcdDataFolder, type Inventory } from '../../../../model/inventory.js';
import { type ActionStep, actionsOf, type Caveat, type Plan } from '../../../../model/plan.js';
import { splitHost } from '../../footprints/paths.js';
import { significantCalls } from '../parse.js';
import { changeOf } from './etcd-members.js';
import { hostsOf, rewriteActions, simulatedAs, withCaveat } from './rewrite.js';

type Restore = Extract<MemberChange, { kind: 'restore' }>;

const DIFFERENT_SNAPSHOTS: Caveat = {
  key: 'different snapshots',
  severity: 'error',
  isMistake: true,
  message: 'the members of etcd restore different snapshots, so they look healthy and hold different data',
  advice: 'save one snapshot, and copy it to every member',
};

const UNKNOWN_SNAPSHOTS: Caveat = {
  key: 'unknown snapshots',
  severity: 'warning',
  message: 'all members of etcd must restore the same snapshot, and the plan does not show that these files are equal',
  advice: 'copy one snapshot to every member in the plan',
};

/** The machine that runs the plan. */
const LOCAL = '';

/** Follows where the content of each file comes from: a step that saves a snapshot, or a file that exists before the plan. */
function trackFiles() {
  const origins = new Map<string, { readonly id: string; readonly isSaved: boolean }>();
  const keyOf = (written: string, own: string): string =>
    `${splitHost(written).host?.replace(/.*@/, '') ?? own}:${splitHost(written).path}`;
  const originOf = (path: string, host: string) => origins.get(keyOf(path, host)) ?? { id: keyOf(path, host), isSaved: false };
  function follow({ footprint: { reads = [], writes = [] } = {}, tags, program }: Call, host: string, step: string): void {
    const isCopy = /^(?:cp|mv|scp|rsync|install)$/.test(program) && reads.length === 1;
    for (const path of writes) {
      const own = { id: `${step} ${host}`, isSaved: tags?.includes('backs-up-etcd') === true };
      origins.set(keyOf(path, host), isCopy ? originOf(reads[0]!, host) : own);
    }
  }
  return { originOf, follow };
}

/** Whether a restore writes the data of the member, and lists all the members that the plan restores. */
function fitsMember({ dataFolder, name, members }: Restore, restored: number, inventory: Inventory): boolean {
  const isListed = members.length === 0 ? restored === 1 : members.length === restored && members.includes(name ?? '');
  return dataFolder?.replace(/\/$/, '') === etcdDataFolder(inventory) && isListed;
}

export function withRestores(plan: Plan, inventory: Inventory): Plan {
  if (!actionsOf(plan.steps).some((step) => changeOf(step)?.kind === 'restore')) return plan;
  const files = trackFiles();
  const stopped = new Set<string>();
  const wipes = new Map<string, ActionStep>();
  const restores: {
    step: ActionStep;
    change: Restore;
    host: string;
    wipe: ActionStep | undefined;
    origin: { id: string; isSaved: boolean };
  }[] = [];

  rewriteActions(plan, (step, batch) => {
    const remote = significantCalls(callsOf(step))[0]?.host;
    const hosts = remote === undefined ? hostsOf(step.nodes ?? batch, inventory) : [remote];
    const change = changeOf(step);
    for (const host of hosts.length > 0 ? hosts : [LOCAL]) {
      if (step.action === 'restart' && step.component === 'etcd') stopped[step.operation === 'stop' ? 'add' : 'delete'](host);
      if (!stopped.has(host)) wipes.delete(host);
      else if (change?.kind === 'wipe') wipes.set(host, step);
      if (change?.kind === 'restore')
        restores.push({ step, change, host, wipe: wipes.get(host), origin: files.originOf(change.file, host) });
      for (const call of callsOf(step)) files.follow(call, host, step.id);
    }
    return undefined;
  });

  const count = new Set(restores.map(({ host }) => host)).size;
  const unfit = new Set(restores.filter(({ wipe, change }) => !wipe || !fitsMember(change, count, inventory)).map(({ step }) => step));
  const other = restores.find(({ origin }) => origin.id !== restores[0]!.origin.id);
  const caveat = other?.origin.isSaved && restores[0]!.origin.isSaved ? DIFFERENT_SNAPSHOTS : UNKNOWN_SNAPSHOTS;
  return rewriteActions(plan, (written) => {
    const step = written === other?.step ? withCaveat(written, caveat) : written;
    if (restores.some((one) => one.wipe === written && !unfit.has(one.step))) return [{ ...step, affects: {} }];
    const restore = restores.find((one) => one.step === written);
    if (!restore || unfit.has(written)) return step === written ? undefined : [step];
    const isRemote = significantCalls(callsOf(step))[0]?.host !== undefined;
    return [
      simulatedAs(step, { action: 'restore', duration: step.duration ?? NO_TIME, ...(isRemote && { nodes: { names: [restore.host] } }) }),
    ];
  });
}
