/** The table of Ansible modules. */
import { stopsSomething } from '../../stated-effects.js';
import { balancerVendors } from '../../../../kubernetes/balancers/vendors.js';
import { lazy } from '../../../../model/memoize.js';
import { lazyRegex } from '../../../../model/regex.js';
import { providerNames } from '../../../../kubernetes/platforms/names.js';
import { lookUp } from '../../../../model/values.js';
import { showUnknown } from '../../../../source/shell.js';
import { looksDisruptive } from '../../commands/steps.js';
import { containsUnknown, isYes, mappingOf, textOf, wordSet } from '../jinja/values.js';
import { registered } from '../../../../model/registry.js';
import { markSecret } from '../../secrets.js';
import { report } from '../state.js';
import { balancerModule } from './balancers.js';
import { adviceFor, type Call, type Module, NOTHING, type Outcome } from './call.js';
import { command, script } from './commands.js';
import { file, reboot, service, tempfile } from './host.js';
import { drain, exec, helm, info, jsonPatch, object, scale, taint } from './kubernetes.js';
import { powerMachine } from './machines.js';
import { packages, snap } from './packages.js';
import { stat } from './probes.js';
import { addHost, groupBy, includeVariables, setFact } from './variables.js';
import { asyncStatus, pause, ping, uri, waitFor, waitForConnection, waitForNewBoot } from './waits.js';
import { accountForArguments } from './arguments.js';
import { noteFootprint } from '../minor-tasks.js';
import { FOOTPRINT_MODULES, footprintOfModule } from './footprints.js';
import { keyOfWork } from '../../comment-scope.js';
import { DESCRIBED_ROLE, describedModule, reportMissingRole } from './rows.js';

const aliases = (names: string, module: Module): Record<string, Module> =>
  Object.fromEntries(names.split(' ').map((name) => [name, module]));

const MODULES: Readonly<Record<string, Module>> = {
  ...aliases('command shell raw expect', command),
  ...aliases('reboot win_reboot shutdown', reboot),
  ...aliases('service systemd systemd_service sysvinit', service),
  ...aliases('package apt yum dnf dnf5 zypper pacman apk', packages),
  ...aliases('file copy template get_url lineinfile blockinfile replace', file),
  ...Object.assign({}, ...Object.entries(FOOTPRINT_MODULES).map(([names, module]) => aliases(names, module))),
  snap,
  tempfile,
  stat,
  script,
  pause,
  ping,
  uri,
  wait_for: waitFor,
  wait_for_connection: waitForConnection,
  async_status: asyncStatus,
  k8s: object,
  k8s_drain: drain,
  k8s_exec: exec,
  ...aliases('k8s_info k8s_facts', info),
  k8s_json_patch: jsonPatch,
  helm,
  k8s_scale: scale,
  k8s_taint: taint,
  set_fact: setFact,
  include_vars: includeVariables,
  group_by: groupBy,
  add_host: addHost,
  [DESCRIBED_ROLE]: describedRole,
};

/** Modules that only read, notify, or manage client tools and package sources. Checks are assumed to pass. */
const PASSIVE = wordSet(`debug assert fail setup find slurp getent set_stats validate_argument_spec mail slack
  deb822_repository k8s_log`);
/** In the name or the requested state of an unknown module. */
export const DISRUPTIVE = /reboot|restart|shutdown|power|stop|reset|drain|terminate|rollback|offline|failover|\boff\b|\bdown\b/i;
const balancerModules = lazy(() => balancerVendors().flatMap(({ ansibleModules }) => ansibleModules ?? []));
/** Modules that manage machines, load balancers or releases. */
const infrastructurePattern = lazyRegex`^(?:ec2|elb|autoscaling|${providerNames}|azure|gcp|vmware|proxmox(?!_snap|_backup)|virt|ovirt|hcloud|os_|server|ipmi|redfish|${balancerModules}|terraform|helm|k8s|nmcli)`;

export const isPassive = (module: string): boolean => PASSIVE.has(module) || (/_(?:facts|info)$/.test(module) && !lookUp(MODULES, module));

export const isQueryModule = (module: string): boolean => /^(?:setup|stat|find|slurp|getent|k8s_log)$|_(?:facts|info)$/.test(module);

function markSecretData({ run, task, args }: Call): void {
  const storesSecrets = registered('addonCommands').some(({ secretDataModules }) => secretDataModules?.includes(task.module));
  if (storesSecrets) markSecret(run.context, Object.values(mappingOf(args()['data'])));
}

function unknownModule(call: Call): Outcome {
  markSecretData(call);
  const { module } = call.task;
  const { state, command: operation, action, job, restart } = call.args();
  const isInfrastructure = infrastructurePattern().test(module);
  const isDisruptive =
    (state !== 'absent' && looksDisruptive(showUnknown(textOf(job)))) ||
    isYes(restart) ||
    DISRUPTIVE.test(textOf([module, state, operation, action])) ||
    (isInfrastructure && /absent|disabled/.test(textOf(state)));
  const isUnexplained = !isInfrastructure && footprintOfModule(module).isUnknown === true;
  const work = { kind: isDisruptive ? 'suspect' : 'unknown', key: keyOfWork(call.at, module), isTool: isInfrastructure } as const;
  const described = isUnexplained || isInfrastructure ? describedModule(call, work) : undefined;
  if (described) return described;
  const comment = call.isEffectOfRole ? undefined : call.statedEffect;
  if (comment && isUnexplained && (stopsSomething(comment) || !isDisruptive)) return NOTHING;
  if (isUnexplained || isDisruptive || isInfrastructure) call.run.context.noteWork?.(work);
  if (isUnexplained && !isDisruptive) call.run.context.noteRole(call.at, 'unexplained');
  const machine = [call.args()['name'], call.args()['vmid']];
  const advice = containsUnknown(machine) ? adviceFor(machine) : 'describe the task in a premortem: comment';
  const message = `the module ${module} ${isDisruptive ? 'looks disruptive and ' : ''}is not simulated`;
  if (isDisruptive || isInfrastructure) report(call.run, isDisruptive ? 'error' : 'warning', call.at, message, advice);
  else noteFootprint(call, footprintOfModule(module));
  return isUnexplained || isDisruptive || isInfrastructure ? { steps: [], unknown: { looksDisruptive: isDisruptive } } : NOTHING;
}

function describedRole(call: Call): Outcome {
  const name = textOf(call.task.args);
  const looksDisruptive = DISRUPTIVE.test(name);
  const described = describedModule(call, { kind: looksDisruptive ? 'suspect' : 'unknown', key: keyOfWork(call.at, name) });
  if (!described) reportMissingRole(call.run, 'error', name, call.at);
  return described ?? { steps: [], unknown: { looksDisruptive } };
}

export function runModule(call: Call): Outcome {
  const { module } = call.task;
  const known = waitForNewBoot(call) ?? (isPassive(module) ? NOTHING : lookUp(MODULES, module)?.(call));
  if (known) accountForArguments(call, known.steps.length > 0);
  return known ?? balancerModule(call) ?? powerMachine(call) ?? unknownModule(call);
}
