/** Faults of the operator, its custom resources, and Services. */
import { conditionOf, nameOf } from '../api.js';
import { type Faults, isExpired, recovered, repeat } from './fault.js';

const backendOf = (service: string) => (nameOf(service) === 'kube-dns' ? 'coredns' : nameOf(service));

export const ADDON_FAULTS: Faults = {
  'leader-hangs'(scene) {
    const election = scene.dice.pick(Object.values(scene.addons.elections));
    return {
      what: `the pods of ${election.app} stay Ready, but none renews Lease ${election.lease}`,
      names: [election.app, nameOf(election.lease)],
      delayed: true,
      inject: () => (election.frozen = true),
      shows: () => isExpired(scene, election.lease),
    };
  },

  'leader-flaps'(scene) {
    const { addons, dice, lab, pods } = scene;
    const election = dice.pick([addons.elections.operator, addons.elections.csi]);
    const transitions = () => lab.api.get('Lease', election.lease)!.spec.leaseTransitions!;
    let before = Infinity;
    return {
      what: `each leader of ${election.app} misses a renewal and exits, every 40s`,
      names: [election.app, nameOf(election.lease)],
      async inject() {
        await recovered(scene, election.app);
        before = transitions();
        repeat(scene, 40, () => {
          if (!election.leads()) return;
          pods.crash(election.holder()!, 1, 'Error');
          election.resigns = true;
        });
      },
      shows: () => transitions() > before,
    };
  },

  'operator-ignores-changes'({ addons, lab: { api }, dice }) {
    const id = dice.pick(['data/orders-db', 'data/users-db']);
    return {
      what: `the operator holds its Lease but has lost its watch, and never sees a change of Database ${id}`,
      names: [nameOf(id), 'db-operator'],
      target: 'db-operator',
      async inject() {
        addons.broken.operatorHangs = true;
        await api.patch('Database', id, { spec: { size: 1000 } });
      },
      shows: () => api.get('Database', id)!.status!.observedGeneration !== api.get('Database', id)!.metadata.generation,
    };
  },

  'custom-resource-unhealthy'({ addons, lab: { api }, dice }) {
    const id = dice.pick(['data/orders-db', 'data/users-db']);
    const condition = dice.pick([
      { type: 'Ready', status: 'False', reason: 'NoPrimary', message: 'No instance could be promoted' },
      { type: 'Degraded', status: 'True', reason: 'ReplicaLost', message: 'A replica cannot catch up' },
      { type: 'ContinuousArchiving', status: 'False', reason: 'ArchivingFails', message: 'The archive command exits with 2' },
      { type: 'SplitBrain', status: 'True', reason: 'TwoPrimaries', message: 'Two instances accept writes' },
    ]);
    return {
      what: `Database ${id} reports ${condition.type}=${condition.status}`,
      names: [nameOf(id)],
      target: 'db-operator',
      inject: () => addons.broken.databases.set(id, [condition]),
      shows: () => conditionOf(api.get('Database', id), condition.type)?.status === condition.status,
    };
  },

  'custom-resource-phase'({ addons, lab: { api }, dice }) {
    const phase = dice.pick(['Unavailable', 'Failed']);
    return {
      what: `BackupLocation offsite has the phase ${phase}`,
      names: ['offsite'],
      target: 'db-operator',
      inject: () => (addons.broken.backups = phase),
      shows: () => api.get('BackupLocation', 'offsite')!.status!.phase === phase,
    };
  },

  'external-address-lost'({ addons, lab: { api }, dice }) {
    const [kind, id] = dice.pick([
      ['Service', 'edge/ingress-nginx'],
      ['Service', 'shop/checkout'],
      ['Ingress', 'shop/website'],
    ] as const);
    return {
      what: `${kind} ${id} loses its external address`,
      names: [nameOf(id)],
      target: kind === 'Ingress' ? 'ingress-nginx' : nameOf(id),
      inject: () => addons.broken.addresses.add(id),
      shows: () => !api.get(kind, id)!.status!.loadBalancer?.ingress,
    };
  },

  'service-selects-nothing'({ lab: { api }, dice }) {
    const id = dice.pick(['shop/storefront', 'shop/catalog', 'kube-system/kube-dns', 'data/ledger']);
    const slices = () => api.all('EndpointSlice').filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === nameOf(id));
    return {
      what: `a chart upgrade gives Service ${id} a selector that no pod matches`,
      names: [nameOf(id)],
      target: backendOf(id),
      inject: () => api.patch('Service', id, { spec: { selector: { 'app.kubernetes.io/component': 'server' } } }),
      shows: () => slices().every(({ endpoints }) => !endpoints?.length),
    };
  },

  'service-deleted'({ lab: { api }, dice }) {
    const [id, ...users] = dice.pick([['kube-system/kube-dns', 'coredns'], ['shop/storefront', 'website'], ['data/ledger']] as const);
    return {
      what: `Service ${id} is deleted, but not what depends on it`,
      names: [nameOf(id), ...users],
      target: backendOf(id),
      inject: () => api.remove('Service', id),
      shows: () => !api.get('Service', id),
    };
  },
};
