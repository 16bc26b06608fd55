using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users;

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
}
