import type { Queries } from '../../../input/runbooks/cluster/view.js';

/** Answers the query with which a printed command looks up its pool. The name of the load balancer stands for a pool without a name. */
export const queries: Queries = {
  tmsh(args, { inventory }) {
    const virtual = /^list ltm virtual (\S+) pool$/.exec(args.join(' '))?.[1];
    const balancer = inventory?.loadBalancers.find(({ name, vendor }) => name === virtual && vendor === 'f5-bigip');
    return balancer && { text: `ltm virtual ${virtual} {\n    pool ${balancer.pool ?? virtual}\n}\n`, status: 0 };
  },
};
