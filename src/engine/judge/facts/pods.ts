/** The distinct nodes that pods run on. Undefined if the pods, or the node of any, are unknown. */
export function nodesOfPods(pods: readonly { readonly node?: string }[] | undefined): string[] | undefined {
  const nodes = pods?.map(({ node }) => node);
  return nodes?.every((node) => node !== undefined) ? [...new Set(nodes)] : undefined;
}
