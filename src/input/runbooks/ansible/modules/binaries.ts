/** Follows the binary of the kubelet or a distribution from its download to the place where it is installed. */
import { registered } from '../../../../model/registry.js';
import { lazy } from '../../../../model/memoize.js';
import { lazyRegex } from '../../../../model/regex.js';
import { baseName } from '../../../../source/paths.js';
import { simpleCommands } from '../../../../source/shell.js';
import type { RunbookStep } from '../../runbook.js';
import type { Call } from './call.js';
import { runEquivalent } from './shell.js';

const binaries = lazy(() => registered('platformAnsible').flatMap(({ binary }) => binary ?? []));
const binaryPattern = lazyRegex`bin/(kubelet|${() => binaries().map(({ name }) => name)})$`;
const versionPattern = lazyRegex`(?<![\d.])1\.\d+\.\d+${() => binaries().map(({ build }) => build)}?`;

/** A download or copy to `path`. The version is in the address that the file first came from. */
export function placeFile(call: Call, path: string, source: string): readonly RunbookStep[] {
  const [host, local] = [call.run.host(call.node === undefined ? 'localhost' : call.host), call.run.host('localhost')];
  const origin = host.origins.get(source) ?? local.origins.get(source) ?? source;
  const [, binary] = binaryPattern().exec(path) ?? [];
  if (!binary && origin.includes('://')) host.origins.set(path, origin);
  const [version] = versionPattern().exec(origin.replace('%2B', '+')) ?? [];
  const isRelease = version !== undefined || (binary !== 'kubelet' && origin.includes('/releases/'));
  // Playbooks have one download for each architecture.
  const key = `${binary}@${version}`;
  if (!binary || !isRelease || call.node === undefined || host.binary === key) return [];
  host.binary = key;
  const distribution = binaries().find(({ name }) => name.test(binary));
  const command = distribution?.replace(binary, version && `v${version}`) ?? `apt-get install -y kubelet=${version}`;
  const { steps } = runEquivalent(call, command);
  // A copy is quick, which matters if the service is stopped meanwhile.
  return source.includes('://') ? steps : steps.map((step) => ({ ...step, document: { ...step.document, duration: '1s' } }));
}

/** The installations by `cp`, `mv` and `install` of files that earlier tasks have downloaded. */
export function movedBinaries(call: Call, text: string): RunbookStep[] {
  const { origins } = call.run.host(call.host);
  return (origins.size > 0 ? simpleCommands(text) : []).flatMap(({ words }) => {
    const [source = '', target = ''] = words.slice(-2);
    if (!/^(?:sudo )?(?:cp|mv|install) /.test(words.join(' ')) || !origins.has(source)) return [];
    return placeFile(call, target.endsWith('/') ? target + baseName(source) : target, source);
  });
}
