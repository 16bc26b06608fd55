using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// Finds new ACLs for topics that the user's cluster may not have, for <c>create</c> and for the form of the console.
/// Kafka accepts an ACL for a misspelled topic. The result is only a note, because the author may not see the
/// manifest of a shared topic. Pure.
/// </summary>
public static class UndeclaredTopics
{
    /// <param name="old">The user before the edit; null for a new user.</param>
    /// <param name="known">The topics that the author can see, on all clusters.</param>
    public static IEnumerable<string> Describe(KafkaUser? old, KafkaUser user, IEnumerable<KafkaTopic> known)
    {
        var cluster = ClusterOf(user);
        var clusters = known.ToLookup(topic => topic.TopicName, ClusterOf, StringComparer.Ordinal);
        foreach (var name in TopicsOf(user).Except(TopicsOf(old), StringComparer.Ordinal))
        {
            if (clusters[name].Contains(cluster))
                continue;
            var advice = clusters[name].FirstOrDefault() is { } other
                ? $"{other} has a topic of that name, so check the cluster"
                : "check its name, or create the topic";
            yield return $"no manifest here declares topic {name} on {cluster}; {advice}";
        }
    }

    private static ResourceKey? ClusterOf(Resource resource) => ResourceKinds.Of(resource).ParentOf(resource);

    private static IEnumerable<string> TopicsOf(KafkaUser? user) =>
        from acl in user?.Spec.Acls ?? []
        where
            acl.Resource
                is { Type: AclResourceType.Topic, PatternType: AclPatternType.Literal, Name: not (null or "*") }
        select acl.Resource.Name;
}
