/** The typical cluster on which a runbook is simulated if no file describes its own. See docs/reference/assumed-cluster.md. */

export interface AssumedCluster {
  /** A noun phrase, such as `a typical k3s cluster of 3 control-plane nodes and 3 workers`. */
  readonly description: string;
  /** The version of its kubelets, unless the runbook names that minor version. */
  readonly inventedVersion: string | undefined;
  /** An option or a setting asks for it, so a plan without an error has a verdict. */
  readonly isRequested: boolean;
  /** In a report: the lines that were not understood, and that are no questions. */
  readonly unreadLines?: number;
}

/** The name of the cluster, the namespace of its applications, and the start of every other name that no input has. */
export const ASSUMED = 'assumed';

/** The variable with the node for those steps of a document whose node is not clear. Unlike `NODE`, it overrides nothing in the text. */
export const ASSUMED_NODE = 'ASSUMED_NODE';

/** TEST-NET-1, which no real network uses (RFC 5737, section 3). */
export const ASSUMED_NETWORK = '192.0.2.';

/** The name of a node that no input has. A runbook may add a prefix or a domain to it. */
export const INVENTED_NODE = /assumed-(?:worker|(?:master-)?control-plane)-\d+/;

const INVENTED = /assumed-[\w-]+-\d|\bassumed\/\w|(?:-n|--namespace)[ =]assumed\b|\b192\.0\.2\.\d/;

/** Whether a text has a name or an address of the assumed cluster that no input has. */
export const namesInventedObject = (text: string): boolean => INVENTED.test(text);
