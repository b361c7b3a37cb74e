/** systemctl and service. Flags follow `systemctl --help`. */
import { isBalancer } from '../../../../kubernetes/balancers/vendors.js';
import { broadestComponent, isDocker, isRuntime, simulatedComponents } from '../../../../kubernetes/platforms/components.js';
import { componentByUnitAlias } from '../../../../kubernetes/platforms/names.js';
import { lazy } from '../../../../model/memoize.js';
import {
  defineProgram,
  touching,
  hostStep,
  INERT,
  type Program,
  QUICK_CHANGE,
  type Reading,
  type Subcommand,
  tagged,
  toggling,
} from '../program.js';
import { AUTOMATIC_UPGRADES } from './packages.js';
import type { Toggle } from '../../../../model/toggle.js';
import { changing } from '../../../../model/footprint.js';

type Operation = 'start' | 'stop' | 'restart';

/** Units that neither Kubernetes nor its pods depend on. */
const AUXILIARY =
  /^(?:crond?|rsyslog|systemd-journald|avahi-daemon|fail2ban|qemu-guest-agent|promtail|(?:prometheus-)?node[-_]exporter|packagekit)$/;
/**
 * systemctl returns as soon as the process of a unit exists, unless the unit has `Type=notify` (systemd.service(5)). The type of these
 * units is not known.
 */
const STARTS_IN_BACKGROUND: ReadonlySet<string> = new Set(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']);
const unitNames = lazy((): ReadonlyMap<string, string> => new Map([...componentByUnitAlias(), ['docker.socket', 'docker']]));

const unitsOf = (operands: readonly string[]): string[] =>
  operands.map((unit) => unit.replace(/\.service$/, '')).map((unit) => unitNames().get(unit) ?? unit);

function effectOn(operation: Operation, units: readonly string[], isQueued: boolean): Reading {
  // Starting a timer or an automatic upgrade may run anything.
  const isAuxiliary = (unit: string): boolean =>
    AUXILIARY.test(unit) || (operation === 'stop' ? unit.endsWith('.timer') || AUTOMATIC_UPGRADES.test(unit) : /^sshd?$/.test(unit));
  if (units.length > 0 && units.every(isAuxiliary)) return INERT;
  if (operation !== 'stop' && units.join() === 'systemd-resolved') return INERT;
  const component = broadestComponent(units.filter((unit) => !isAuxiliary(unit)));
  if (component === undefined || !simulatedComponents().has(component))
    return touching(
      changing(
        operation === 'stop' ? 'stopped services' : 'services',
        units.filter((unit) => !isAuxiliary(unit)),
      ),
    );
  if (operation !== 'stop' && STARTS_IN_BACKGROUND.has(component))
    return hostStep({ action: 'restart', component, ...((operation === 'start' || !isQueued) && { operation }), async: true });
  const step = hostStep({ action: 'restart', component, ...(operation !== 'restart' && { operation }), ...(isQueued && { async: true }) });
  const together = [...new Set([component, ...units.filter(isBalancer)])];
  return together.length > 1 ? { ...step, together } : step;
}

/** The simulation follows the stop of a component. Automatic upgrades are safer while they are off. */
const stopToggles = (units: readonly string[], isOn: boolean): Toggle[] =>
  units
    .filter((unit) => !simulatedComponents().has(unit) && !AUTOMATIC_UPGRADES.test(unit))
    .map((subject) => ({ kind: 'stopped', subject, isOn }));

/** A node does not return from its next boot without its components. A runtime may have been replaced by another one. */
function bootToggles(operands: readonly string[], isOn: boolean): Toggle[] {
  return unitsOf(operands)
    .filter((unit) => !AUTOMATIC_UPGRADES.test(unit) && !unit.includes('swap'))
    .map((unit) => {
      const isVital = simulatedComponents().has(unit) && !isRuntime(unit) && !isDocker(unit);
      return { kind: 'disabled', subject: unit, component: unit, isOn, ...(isVital && { isVital }) };
    });
}

/** `isQueued`: with `--no-block`, systemctl does not wait until the operation has finished. */
export function onUnits(operation: Operation, operands: readonly string[], isQueued = false): Reading {
  const units = unitsOf(operands);
  return tagged(toggling({ ...effectOn(operation, units, isQueued), immediate: true }, stopToggles(units, operation !== 'stop')), {
    'restarts-networkd': units.includes('systemd-networkd'),
    'flushes-firewall': operation === 'restart' && units.includes('firewalld'),
    'stops-automatic-upgrades': operation === 'stop' && units.some((unit) => AUTOMATIC_UPGRADES.test(unit)),
  });
}

const unitCommand = (operation: Operation): Subcommand => ({
  needsTarget: true,
  irrelevant: 'f|force',
  read: ({ operands, has }) => onUnits(operation, operands, has('no-block')),
});

function disabled(operands: readonly string[]): Reading {
  const isSwap = operands.every((unit) => /^swap\.target$|\.swap$/.test(unit));
  return isSwap || onUnits('stop', operands).effect.kind === 'inert' ? INERT : touching(changing('stopped services', unitsOf(operands)));
}

/** A unit that is enabled starts at the next boot. The components of a node run already. */
function enabled(operands: readonly string[]): Reading {
  const others = unitsOf(operands).filter((unit) => onUnits('start', [unit]).effect.kind === 'unknown');
  return others.length > 0 ? { ...QUICK_CHANGE, footprint: changing('services', others) } : INERT;
}

function reload(operands: readonly string[]): Reading {
  const restart = onUnits('restart', operands);
  return restart.effect.kind === 'inert' ? restart : { ...restart, ...touching(changing('services', unitsOf(operands))) };
}

const disable = (masks: boolean): Subcommand => ({
  modelled: 'now',
  read: ({ operands, has }) =>
    tagged(
      toggling(
        has('now') ? onUnits('stop', operands, has('no-block')) : { ...disabled(operands), immediate: true },
        bootToggles(operands, false),
      ),
      {
        'stops-automatic-upgrades': operands.some((unit) => AUTOMATIC_UPGRADES.test(unit)),
        'disables-swap-at-boot': masks && operands.some((unit) => unit.includes('swap')),
      },
    ),
});

/** `--force` skips the shutdown of services. Given twice, it does not terminate processes either. */
const power = (action: 'reboot' | 'shutdown'): Subcommand => ({
  modelled: 'f|force',
  irrelevant: 'job-mode= i|ignore-inhibitors check-inhibitors= message= no-wall',
  read: ({ all }) => hostStep({ action, ...(all('force').length > 1 && { mode: 'abrupt' }) }),
});

/** systemctl(1) supports `--dry-run` only with a few verbs. With any other, the call may take effect. */
const withDryRun = (subcommand: Subcommand): Subcommand => ({ ...subcommand, modelled: `${subcommand.modelled} dry-run` });

const read = defineProgram({
  modelled: 'h|help',
  irrelevant: 'q|quiet no-pager no-ask-password no-block no-legend no-warn system l|full',
  readOnly: `status, show, cat, is-active, is-enabled, is-failed, is-system-running, list-units, list-unit-files, list-timers, list-jobs,
    list-dependencies, list-sockets`,
  inert: 'reset-failed, daemon-reexec',
  subcommands: {
    'start reboot.target': power('reboot'),
    start: unitCommand('start'),
    stop: unitCommand('stop'),
    restart: unitCommand('restart'),
    'try-restart': unitCommand('restart'),
    'reload-or-restart': unitCommand('restart'),
    reload: { read: ({ operands }) => reload(operands) },
    enable: {
      modelled: 'now',
      read: ({ operands, has }) =>
        toggling(has('now') ? onUnits('start', operands, has('no-block')) : enabled(operands), bootToggles(operands, true)),
    },
    disable: disable(false),
    mask: disable(true),
    unmask: { read: ({ operands }) => toggling(INERT, bootToggles(operands, true)) },
    'daemon-reload': { read: () => INERT },
    reboot: withDryRun(power('reboot')),
    'soft-reboot': power('reboot'),
    kexec: withDryRun(power('reboot')),
    'isolate reboot': power('reboot'),
    'isolate reboot.target': power('reboot'),
    poweroff: withDryRun(power('shutdown')),
    halt: withDryRun(power('shutdown')),
  },
});

/** Without a subcommand, it lists units. */
export const systemctl: Program = (args, command) => read(args.every((word) => word.startsWith('-')) ? ['list-units'] : args, command);

export const service: Program = ([unit = '', verb = '', ...rest], command) => systemctl([verb, unit, ...rest], command);
