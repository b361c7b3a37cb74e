/** etcdctl and etcdutl. Flags follow `etcdctl defrag --help`. */
import { splitEndpoint } from '../../../../kubernetes/dependencies/address-index.js';
import { hasUnknown } from '../../../../source/shell.js';
import { MEMBER_ID_PREFIX } from '../etcd-members.js';
import type { Arguments } from '../flags.js';
import {
  aliases,
  always,
  clusterStep,
  defineProgram,
  described,
  hostStep,
  SLOW_INERT,
  type Program,
  READ_ONLY,
  type Reading,
  type Subcommand,
  tagged,
  UNKNOWN,
} from '../program.js';

const LOCAL = /^(?:https?:\/\/)?(?:127\.0\.0\.1|localhost)\b/;
const endpointsOf = ({ all }: Arguments): string[] => all('endpoints').flatMap((list) => list.split(','));
/** A list of three or more endpoints is assumed to be complete. */
const reachesEveryMember = (args: Arguments): boolean => args.has('cluster') || endpointsOf(args).length >= 3;

const endpointHosts = (args: Arguments): string[] =>
  endpointsOf(args).flatMap((endpoint) => (LOCAL.test(endpoint) ? [] : splitEndpoint(endpoint).host));

function removeMember(args: Arguments): Reading {
  const [id = '', ...others] = args.operands;
  const reading = tagged(UNKNOWN, { 'may-remove-etcd-member': true });
  if (!id.startsWith(MEMBER_ID_PREFIX) || others.length + args.unknown.length > 0) return reading;
  return { ...reading, memberChange: { kind: 'remove', member: id.slice(MEMBER_ID_PREFIX.length) } };
}

/** A learner, and a peer on another port than the default, are not simulated. */
function addMember(args: Arguments): Reading {
  const [member, ...others] = args.operands;
  const url = args.value('peer-urls') ?? '';
  if (member === undefined || !/^https?:\/\/[^,]+:2380$/.test(url) || others.length + args.unknown.length > 0) return UNKNOWN;
  return { ...UNKNOWN, memberChange: { kind: 'add', member, peer: splitEndpoint(url).host, endpoints: endpointHosts(args) } };
}

/** Flags follow `etcdctl snapshot restore --help` of 3.4, and https://etcd.io/docs/v3.6/op-guide/recovery/. */
const restore: Subcommand = {
  modelled: 'data-dir= name= initial-cluster=',
  irrelevant: 'initial-advertise-peer-urls= initial-cluster-token= skip-hash-check bump-revision= mark-compacted',
  read({ operands: [file = ''], value, unknown }) {
    const members = (value('initial-cluster')?.split(',') ?? []).map((member) => member.split('=', 1)[0]!);
    const dataFolder = unknown.length > 0 ? undefined : value('data-dir');
    return { ...UNKNOWN, memberChange: { kind: 'restore', file, dataFolder, name: value('name'), members } };
  },
};

const read = defineProgram({
  modelled: 'endpoints= cluster h|help',
  irrelevant: `cacert= cert= key= user= password= command-timeout= dial-timeout= keepalive-time= keepalive-timeout= debug hex
    insecure-skip-tls-verify insecure-transport w|write-out=`,
  readOnly: 'endpoint status, endpoint hashkv, member list, alarm list, get, version, snapshot status',
  inert: 'alarm disarm, compact, compaction, move-leader',
  subcommands: {
    'endpoint health': {
      read: (args) =>
        reachesEveryMember(args) ? { ...clusterStep({ action: 'gate', gate: 'etcd-healthy' }), immediate: true } : READ_ONLY,
    },
    defrag: {
      // With --cluster, the endpoints only serve to find the members.
      irrelevant: 'endpoints=',
      read(args) {
        if (reachesEveryMember(args)) return clusterStep({ action: 'defrag' });
        return endpointsOf(args).every((endpoint) => LOCAL.test(endpoint)) ? hostStep({ action: 'defrag' }) : UNKNOWN;
      },
    },
    'snapshot save': {
      read: ({ operands }) =>
        tagged({ ...SLOW_INERT, footprint: { writes: operands.slice(0, 1), calls: ['query'] } }, { 'backs-up-etcd': true }),
    },
    'snapshot restore': restore,
    ...aliases('del, put, txn, lease revoke', always(described('changes the data in etcd', true))),
    ...aliases('check perf, check datascale', always(described('load-tests etcd with writes', true))),
    ...aliases(
      'auth enable, auth disable, user delete, role delete, role revoke-permission, user revoke-role, member update, downgrade enable',
      always(described('changes the configuration of etcd', true)),
    ),
    'member remove': { needsTarget: true, read: removeMember },
    'member add': { modelled: 'peer-urls=', read: addMember },
  },
});

export const etcdctl: Program = (args, command) => {
  const endpoints = command.environment['ETCDCTL_ENDPOINTS'];
  // An unknown word in front of the subcommand usually holds the certificate flags.
  const known = args.filter((word, index) => index > 0 || !hasUnknown(word[0] ?? '') || args.includes('defrag'));
  return read(endpoints === undefined ? known : [`--endpoints=${endpoints}`, ...known], command);
};
