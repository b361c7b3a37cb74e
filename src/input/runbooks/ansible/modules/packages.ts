/** Modules that install, upgrade and remove packages. */
import { kubeletPackages, setupTools } from '../../../../kubernetes/platforms/names.js';
import { containsUnknown, isUnknown, isWhollyUnknown, isYes, type Mapping, namesOf, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { adviceFor, type Call, NOTHING, notSimulated, type Outcome } from './call.js';
import { vitalUnitPattern } from './host.js';
import { commandLine, noteCommand, runEquivalent } from './shell.js';
import { noteFootprint } from '../minor-tasks.js';
import { parseCommand } from '../../commands/parse.js';
import { mayBeOn } from './arguments.js';
import { changing, type Footprint, UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { footprintOf } from '../../commands/steps.js';

const NO_UPGRADE = /^(?:false|no|off|0|)$/i;
const REMOVED = /^(?:absent|removed)$/;
const KNOWN_STATE = /^(?:present|installed|latest|dist-upgrade|absent|removed)$/;
const KERNEL = /^(?:kernel(?:-core)?$|linux-(?:image|generic))/;

/** Without a version, the kubelet gets the latest one of the repository that the playbook has configured. */
function withVersion({ run, host }: Call, name: string): string {
  const { repository } = run.host(host);
  return kubeletPackages().includes(name) && repository ? `${name}=${repository}` : name;
}

const withoutUpgrades = ({ changes = [] }: Footprint): Footprint => ({
  changes: changes.filter(({ part }) => part !== 'package versions'),
});

/** For packages that are no step. `present` changes nothing about those that every node has, and `latest` installs one that is missing. */
function footprintOfPackages(names: readonly string[], state: string, onlyUpgrades: boolean): Footprint {
  const verb = REMOVED.test(state) ? ['remove'] : ['install', ...(onlyUpgrades ? ['--only-upgrade'] : [])];
  const footprint = footprintOf(commandLine('apt-get', verb, names));
  return state === 'latest' ? footprint : withoutUpgrades(footprint);
}

/** What a task does beyond the packages that it names. */
function footprintOfOptions({ state = 'present', autoremove, allowerasing, dpkg_options: dpkgOptions = [] }: Mapping): Footprint {
  const settings = namesOf(dpkgOptions).map((option) => `-oDPkg::Options::=--${option}`);
  const hasUnknownSetting = parseCommand(commandLine('apt-get', settings, 'update')).calls.some(({ unknownFlags }) => unknownFlags?.length);
  const removal = mayBeOn(allowerasing) ? changing('removed packages') : mayBeOn(autoremove) && changing('unused packages');
  const isUnread = hasUnknownSetting || !KNOWN_STATE.test(textOf(state));
  return { ...removal, ...(isUnread && UNKNOWN_FOOTPRINT) };
}

export function packages(call: Call): Outcome {
  const args = call.args();
  const { name, pkg, package: alias, upgrade, download_only: downloadOnly } = args;
  const program = /^(?:yum|dnf)/.test(call.task.module) ? 'dnf' : 'apt-get';
  // With `autoremove`, the default state of dnf is `absent` (`ansible-doc dnf`).
  const state = args['state'] ?? (program === 'dnf' && mayBeOn(args['autoremove']) ? 'absent' : 'present');
  const archive = /kubelet_(\d+\.\d+\.\d+)/.exec(textOf(args['deb']))?.[1];
  const written = archive ? [`kubelet=${archive}`] : namesOf(name ?? pkg ?? alias);
  const names = written.flatMap((entry) => (entry === 'kube*' ? kubeletPackages().filter((one) => one.startsWith('kube')) : entry));
  if (isYes(downloadOnly)) return NOTHING;
  noteFootprint(call, footprintOfOptions(args));
  const isRemoved = REMOVED.test(textOf(state));
  const onlyUpgrades = isYes(args['only_upgrade']) || isYes(args['update_only']);
  // A list that is computed at run time and brought up to date is usually that of the pending updates.
  const isComputed = state === 'latest' && names.some(isWhollyUnknown);
  if (isComputed)
    report(call.run, 'info', call.at, 'assuming that this upgrades all packages, because their names are unknown', adviceFor(names));
  const upgradesAll = isComputed || (state === 'latest' && isYes(args['security'])) || !NO_UPGRADE.test(textOf(upgrade ?? false));
  if ((names.includes('*') && !isRemoved) || upgradesAll) {
    const named = names.filter((entry) => entry !== '*' && !isWhollyUnknown(entry));
    if (named.length > 0) noteFootprint(call, withoutUpgrades(footprintOfPackages(named, textOf(state), onlyUpgrades)));
    return runEquivalent(call, `${program} upgrade -y`);
  }
  // Without a version, `present` leaves an installed package alone.
  const vital = names.filter(
    (entry) =>
      (vitalUnitPattern().test(entry) || (KERNEL.test(entry) && state === 'latest')) &&
      (!/^(?:present|installed)$/.test(textOf(state)) || /[=-]\d/.test(entry) || isUnknown(entry)),
  );
  const others = [...names, ...(archive ? [] : namesOf(args['deb']))].filter((entry) => !vital.includes(entry) || isUnknown(entry));
  if (others.length > 0) noteFootprint(call, footprintOfPackages(others, textOf(state), onlyUpgrades));
  if (vital.length === 0) return NOTHING;
  const operands = isRemoved ? vital : vital.map((entry) => withVersion(call, entry));
  return runEquivalent(call, commandLine(program, isRemoved ? 'remove' : 'install', '-y', operands));
}

/** The snap of MicroK8s restarts its services when its channel changes. */
export function snap(call: Call): Outcome {
  const { name, channel, state = 'present' } = call.args();
  const [unit] = namesOf(name).filter((entry) => vitalUnitPattern().test(entry) && !['kubectl', ...setupTools()].includes(entry));
  if (containsUnknown([name, state])) return notSimulated(call, [name, state]);
  const verb = state === 'present' ? 'refresh' : state === 'absent' ? 'remove' : textOf(state).replace(/d$/, '');
  const others = namesOf(name).filter((entry) => entry !== unit);
  if (others.length > 0) noteCommand(call, commandLine('snap', state === 'present' ? 'install' : verb, others));
  if (unit === undefined || (state === 'present' && channel === undefined)) return NOTHING;
  return runEquivalent(call, commandLine('snap', verb, unit, verb === 'refresh' ? `--channel=${textOf(channel)}` : []));
}
