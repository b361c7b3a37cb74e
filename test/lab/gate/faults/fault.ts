/** The form of a fault, and what several of them need. */
import { idOf, nameOf } from '../api.js';
import type { Cluster } from '../cluster.js';
import type { Dice } from '../lab.js';
import type { Host } from '../nodes.js';
import { isRolledOut, restart, scale } from '../workloads.js';

export interface Scene extends Cluster {
  readonly dice: Dice;
  /** The node that is drained and rebooted. */
  readonly host: Host;
  /** That node in two runs of three. Otherwise another one, but not the next. */
  readonly anyHost: Host;
}

export interface Fault {
  readonly what: string;
  /** The broken object, its node and its direct victims. The gate must name one, and churn leaves them alone. */
  readonly names: readonly string[];
  /** The node or workload whose pods serve or reconcile what is struck. Churn leaves that alone too. */
  readonly target?: string;
  /** Injected while the node is off. Otherwise, after it is uncordoned. */
  readonly whileOff?: boolean;
  readonly skips?: 'boot' | 'uncordon';
  /** The gate starts without waiting for the fault to show, which takes less than the settle time. */
  readonly delayed?: boolean;
  readonly inject: () => unknown;
  /** Whether the API shows the fault. If it does not when the gate ends, the run is not counted. */
  readonly shows: () => unknown;
}

export type Faults = Record<string, (scene: Scene) => Fault>;

/** The workloads with pods on the pod network of every node. */
export const NETWORKED_DAEMONS = ['csi-node', 'log-agent', 'ingress-nginx'];

export const hasEvent = ({ lab }: Scene, name: string, reason: string) =>
  lab.api.all('Event').some((event) => event.reason === reason && event.involvedObject!.name.startsWith(name));

export function isShort({ lab, workloads }: Scene, app: string) {
  const { kind, id } = workloads.get(app)!;
  return !isRolledOut(lab.api.get(kind, id));
}

export const isExpired = ({ lab }: Scene, lease: string) =>
  Date.now() - Date.parse(lab.api.get('Lease', lease)!.spec.renewTime!) > lab.leaseSeconds * 1000;

/** Waits until a workload has recovered from the drain. */
export const recovered = (scene: Scene, app: string) => scene.lab.until(`${app} to recover`, () => !isShort(scene, app));

/** Many faults do harm only when a pod is needed. This chooses a workload, and the reason why it needs one. */
export function victimOf(scene: Scene, apps = ['checkout', 'catalog', 'mailer'], causes = ['eviction', 'eviction', 'scale-up', 'restart']) {
  const { lab, dice, workloads, pods } = scene;
  const [app, cause] = [dice.pick(apps), dice.pick(causes)];
  const workload = workloads.get(app)!;
  const needs = {
    eviction: () => lab.api.remove('Pod', idOf(dice.pick(pods.of(app)))),
    'scale-up': () => scale(lab, workload, lab.api.get(workload.kind, workload.id)!.spec.replicas! + 1),
    restart: () => restart(lab, workload),
  };
  return {
    app: nameOf(workload.id),
    need: `${workload.id} needs a pod (${cause})`,
    after: async (breakIt: () => unknown) => {
      await recovered(scene, app);
      await breakIt();
      // Admission plugins and controllers read from caches.
      await lab.sleep(3);
      await needs[cause as keyof typeof needs]();
    },
  };
}

/** Repeats something until the run ends. */
export const repeat = ({ lab }: Scene, seconds: number, action: () => unknown) =>
  lab.reconcile(
    () => ['fault'],
    String,
    async () => action(),
    lab.ms(seconds),
  );
