/** Services whose instances, servers and clusters are never nodes, in words that are joined with underscores. */
export const OTHER_SERVICES =
  /(?:^|_)(?:db|rds|docdb|neptune|redshift\w*|\w*sql|mariadb|database|redis|elasticache|memorydb|memcache|mongodb\w*|kafka|msk|emr|ecs|dax|dms|spanner|bigtable|alloydb|filestore|dataproc|sagemaker|transfer|kusto|iam|argocd)_/;
