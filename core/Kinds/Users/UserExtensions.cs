namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class UserExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaUser.</summary>
        public static ResourceType Users => UserKind.Instance.Type;
    }

    extension(ObservedState observed)
    {
        /// <summary>
        /// The users of each cluster that responded, by name. A missing cluster is unknown, so only its KafkaUser
        /// resources are planned.
        /// </summary>
        public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> Users =>
            observed.ViewsOf<ImmutableSortedDictionary<string, UserView>>();
    }

    extension(AclBinding)
    {
        /// <summary>
        /// Returns the bindings that the manifest of a user declares. There are no duplicates if the user passes rule
        /// KU-12.
        /// </summary>
        public static IEnumerable<AclBinding> Of(KafkaUser user) =>
            from acl in user.Spec.Acls
            from operation in acl.Operations
            select new AclBinding(
                acl.Resource with
                {
                    Name = acl.Resource.Name ?? AclBinding.ClusterName,
                },
                operation,
                acl.Permission,
                acl.Host
            );
    }
}
