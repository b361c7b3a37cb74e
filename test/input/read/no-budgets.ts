/** The document with which a dump shows that its cluster has no PodDisruptionBudgets beside those in it. */
export const NO_BUDGETS = JSON.stringify({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudgetList', items: [] });
