/** Accounts for the arguments that the reader of a module does not apply. */
import type { Call } from './call.js';
import { isUnknown, isYes, textOf, wordSet } from '../jinja/values.js';
import { noteFootprint } from '../minor-tasks.js';
import { UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { footprintOf } from '../../commands/steps.js';
import { KNOWN_ARGUMENTS } from './known-arguments.js';
import { report } from '../state.js';
import { list } from '../../../../model/list.js';
import { lookUp } from '../../../../model/values.js';

/** From kubernetes.core's plugins/module_utils/args_common.py. */
const CONNECTION = `kubeconfig context host api_key username password validate_certs verify_ssl ca_cert ssl_ca_cert client_cert cert_file
  client_key key_file proxy no_proxy proxy_headers persist_config`;
const SERVICE = wordSet(`name service unit state enabled masked force daemon_reload daemon-reload daemon_reexec daemon-reexec scope use
  pattern runlevel runlevels daemonize`);

/** The arguments that are applied or cannot change the result. Those of ansible-core's modules are from `ansible-doc`. */
const ACCOUNTED: Readonly<Record<string, ReadonlySet<string>>> = {
  reboot: wordSet(
    'pre_reboot_delay post_reboot_delay test_command reboot_command boot_time_command connect_timeout msg reboot_timeout search_paths',
  ),
  service: SERVICE,
  systemd: SERVICE,
  systemd_service: SERVICE,
  sysvinit: SERVICE,
  k8s_drain: wordSet(`${CONNECTION} name state pod_selectors delete_options`),
  k8s_taint: wordSet(`${CONNECTION} name state taints`),
  k8s_scale: wordSet(`${CONNECTION} name namespace kind api_version definition resource_definition label_selectors replicas wait wait_sleep
    wait_timeout`),
};

/** Reports the arguments that the steps of a task do not reflect. */
export function reportDroppedArguments({ run, at, task }: Call, names: readonly string[]): void {
  if (names.length > 0)
    report(
      run,
      'warning',
      at,
      `this ${task.module} task is simulated without ${list(names)}`,
      'check the spelling and the values, or describe the task in a premortem: comment',
    );
}

/** The arguments of a task that its module does not account for. A switch that is off changes nothing. */
function unaccountedArguments(call: Call): string[] {
  const accounted = lookUp(ACCOUNTED, call.task.module);
  if (!accounted) return [];
  return Object.entries(call.args()).flatMap(([name, value]) => (accounted.has(name) || value === false ? [] : name));
}

/** A switch whose value is unknown may be on. */
export const mayBeOn = (value: unknown): boolean => isYes(value) || isUnknown(value);

/** Any name serves for the temporary file that `validate` gets. */
const FILE_TO_VALIDATE = '/tmp/ansible.source';

function noteFurtherWork(call: Call): void {
  const known = KNOWN_ARGUMENTS.get(call.task.module);
  if (!known) return;
  const args = call.args();
  if (Object.keys(args).some((name) => !known.has(name))) noteFootprint(call, UNKNOWN_FOOTPRINT);
  if (args['validate']) noteFootprint(call, footprintOf(textOf(args['validate']).replaceAll('%s', FILE_TO_VALIDATE)));
}

/** An unknown argument gives an unknown footprint, as an unknown option of a program does. */
export function accountForArguments(call: Call, hasSteps: boolean): void {
  const dropped = hasSteps ? unaccountedArguments(call) : [];
  if (dropped.length > 0) reportDroppedArguments(call, dropped);
  else noteFurtherWork(call);
}
