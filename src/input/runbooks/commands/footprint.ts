/** Completes the reading of a call with its footprint, and with what follows from that on any node. */
import { type Effect, isReadOnlyCall } from '../../../model/effects.js';
import { changedPaths, changing, type Footprint, joinFootprints, onlyReads, UNKNOWN_FOOTPRINT } from '../../../model/footprint.js';
import { baseName } from '../../../source/paths.js';
import type { SimpleCommand } from '../../../source/shell.js';
import { judgeFootprint, ON_SOME_NODE } from '../footprints/judge.js';
import { IN_MANIFESTS } from '../footprints/node-paths.js';
import { inDirectory, splitHost } from '../footprints/paths.js';
import { lookUpFootprint } from '../footprints/table.js';
import { suggestsOtherHosts } from './disruptive.js';
import { type Reading, tagged } from './program.js';
import { programReaders, traitsOf } from './programs.js';
import { strayManifestsOf } from './stray-manifests.js';

/** The effects that only the footprint decides. */
const UNSIMULATED: ReadonlySet<Effect['kind']> = new Set(['unknown', 'read-only', 'inert']);
const CA_FILE = /^\/etc\/kubernetes\/pki\/ca\.(?:crt|key|\*|\{.*\})$/;

function withFileTags(reading: Reading, footprint: Footprint): Reading {
  const paths =
    footprint.isInContainer || footprint.keepsContent
      ? []
      : changedPaths(footprint).map((path) => splitHost(path).path.replace(/\/\*\*(?=\/|$)/, ''));
  if (paths.length === 0) return reading;
  const { writes = [] } = footprint;
  const crashesHost = paths.includes('/proc/sysrq-trigger');
  return tagged(crashesHost ? { ...reading, looksDisruptive: true } : reading, {
    'restarts-static-pods': paths.some((path) => IN_MANIFESTS.test(path)),
    'replaces-ca': paths.some((path) => CA_FILE.test(path)),
    'disables-swap-at-boot': writes.includes('/etc/fstab'),
    'requests-reboot': writes.some((path) => baseName(path) === 'reboot-required'),
  });
}

/** A reading with this footprint. A call that is not simulated gets the effect that its risks imply. */
export function judged(reading: Reading, footprint: Footprint): Reading {
  // The cluster and the hosts decide later whether a log overwrites something.
  const risks = reading.effect.kind === 'log' ? [] : judgeFootprint(footprint, ON_SOME_NODE);
  const strayManifests = strayManifestsOf(footprint);
  const own = { ...withFileTags(reading, footprint), footprint, risks, ...(strayManifests.length > 0 && { strayManifests }) };
  if (!UNSIMULATED.has(reading.effect.kind)) return own;
  if (risks.length > 0) return { ...own, effect: { kind: 'unknown' } };
  const isQuery = onlyReads(footprint) && reading.effect.kind !== 'inert' && !own.tags?.length;
  return { ...own, effect: { kind: isQuery ? 'read-only' : 'inert' } };
}

/** For a call whose reader states only its effect. */
function impliedFootprint(reading: Reading, program: string): Footprint {
  const { effect } = reading;
  if (effect.kind === 'inert' || isReadOnlyCall(reading)) return {};
  if (reading.description !== undefined && traitsOf(program).callsApi) return { calls: ['cluster'] };
  if (effect.kind !== 'host-step') return UNKNOWN_FOOTPRINT;
  const { action, component, operation } = effect.document;
  const restartsNode = action === 'reboot' || (operation !== 'stop' && /^(?:kubelet|containerd|crio|docker)$/.test(String(component)));
  return restartsNode ? changing('node services') : UNKNOWN_FOOTPRINT;
}

const mayLeaveHost = (program: string, words: readonly string[]): boolean =>
  suggestsOtherHosts(words) || [program, ...words.flatMap((word) => word.split(/[\s/]+/))].some((name) => traitsOf(name).actsRemotely);

function changesOnlyFiles(footprint: Footprint, program: string): boolean {
  const { isUnknown, isInContainer, changes = [], calls = [] } = footprint;
  const copies = traitsOf(program).changesFiles === true && calls.every((request) => request === 'query');
  return !isUnknown && !isInContainer && changes.length === 0 && changedPaths(footprint).length > 0 && (calls.length === 0 || copies);
}

/** The reader's own footprint comes first, and then the table of programs. */
export function withFootprint(reading: Reading, program: string, { words, environment }: SimpleCommand): Reading {
  const row = reading.footprint || !UNSIMULATED.has(reading.effect.kind) ? undefined : lookUpFootprint(program, words.slice(1));
  const stated = reading.footprint ?? row?.footprint ?? impliedFootprint(reading, program);
  const onlyFiles = reading.onlyFiles ?? (row?.onlyFiles || changesOnlyFiles(stated, program));
  const isForeign = stated.isUnknown && !onlyFiles && (!row || programReaders().has(program)) && mayLeaveHost(program, words);
  const footprint = isForeign ? joinFootprints([stated, { calls: ['unknown'] }]) : stated;
  const result = judged({ ...reading, ...(onlyFiles && { onlyFiles }) }, inDirectory(footprint, environment['PWD']));
  return row && result.effect.kind !== 'unknown' ? { immediate: !row.isSlow, ...result } : result;
}
