import { clientFacts, closesConnectionsOnHeartbeatFailure, DEFECT_STATES, mustHavePoolDefect } from '../../../kubernetes/client-go.js';
import type { Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { apiPath, balancerOf, missingPath } from '../facts/api-path.js';
import { newestBySkew, oldestBySkew } from '../../../kubernetes/skew-policy.js';
import { parseVersion, defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { memoize } from '../../../model/memoize.js';
import { componentsOn, mergeByKey } from '../facts/node-classes.js';
import { entriesOf } from '../facts/reach.js';
import { relation } from '../relation.js';

export const client = relation({
  name: 'client',
  what: 'Kubelets or kube-proxies with the same version, behavior and API path. One row per component, located at the first node.',
  example: 'client.component == "kube-proxy" && !client.healthCheck',
  fields: {
    component: { type: 'string', what: 'kubelet or kube-proxy', words: ['kubelet', 'kube-proxy'] },
    count: { type: 'int', what: 'on how many nodes' },
    version: { type: 'string', what: "the component's version" },
    balancer: {
      type: 'string',
      what: 'the load balancer for its API connection; empty if none',
      fact: 'loadBalancer',
    },
    healthCheck: { type: 'bool', what: 'whether its HTTP/2 health check detects dead connections' },
    checkOff: { type: 'bool', what: 'whether an environment variable disables that check' },
    checkMayHang: { type: 'bool', what: 'whether it has that check and the check itself can hang (golang/go#48810)' },
    poolDefect: {
      type: 'string',
      what: 'whether it can keep a broken connection until restarted (kubernetes#87615); residual: fixed, but built with an affected Go version',
      words: DEFECT_STATES,
    },
    closesAll: { type: 'bool', what: 'whether it closes all its API connections after failed heartbeats, as kubelets up to 1.22 do' },
  },
  rows({ inventory }) {
    const path = apiPath(inventory);
    const missing = missingPath(inventory, path);
    const least = oldestBySkew(inventory)?.onNodes;
    const newest = newestBySkew(inventory);
    const defectBySkew = newest && mustHavePoolDefect(newest) ? 'affected' : undefined;
    return groups(inventory.nodes).map(({ node, component, field, versionField: fact, count, entries }) => {
      const version = parseVersion(node[fact] ?? '') ? node[fact] : undefined;
      const environment = node[field]?.environment;
      const place = placeOf(node, fact);
      const facts = clientFacts(version, environment, least);
      const versionFacts = { version: fact, healthCheck: fact, checkOff: fact, checkMayHang: fact, poolDefect: fact, closesAll: fact };
      return {
        values: {
          component,
          count,
          version,
          balancer: balancerOf(path, node),
          ...facts,
          poolDefect: facts.poolDefect ?? defectBySkew,
          checkOff:
            defectStatus(FIXES.http2HealthCheck, version ?? least) === 'unknown' ? undefined : switchedOff(version ?? least, environment),
          closesAll: component === 'kubelet' ? closesConnectionsOnHeartbeatFailure(version, node.kubelet) : false,
        },
        place,
        places: { balancer: missing.place, checkOff: environment ? placeOf(node, `${field}/environment`) : place },
        facts: { ...(version === undefined && versionFacts), balancer: missing.fact },
        least: { version: least },
        of: node.name,
        count,
        entries,
      };
    });
  },
});

/** Whether the version has the HTTP/2 health check but an environment variable disables it. */
const switchedOff = (version: string | undefined, environment: Readonly<Record<string, string>> | undefined): boolean =>
  clientFacts(version, undefined).healthCheck === true && clientFacts(version, environment).healthCheck === false;

/** Groups clients by component, balancer, version and settings. */
const groups = memoize((nodes: readonly Node[]) =>
  mergeByKey(componentsOn(entriesOf(nodes)), ({ node, component, field, versionField }) => {
    const rotates = component === 'kubelet' ? node.kubelet?.rotateCertificates : undefined;
    return [component, node.loadBalancer, node[versionField], rotates, JSON.stringify(node[field]?.environment)].join('\0');
  }),
);
