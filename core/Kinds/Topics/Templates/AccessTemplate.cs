using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics.Templates;

/// <summary>What an application does with its topics.</summary>
public enum AccessRole
{
    Producer,
    Consumer,

    /// <summary>A Kafka Streams application.</summary>
    Streams,
}

/// <summary>
/// A role, which expands to the ACLs that its clients need. Immutable. Sources:
/// https://kafka.apache.org/documentation/#operations_resources_and_protocols and the security page of Kafka Streams.
/// </summary>
/// <param name="Topics">The topics that it writes or, unless it is a producer, reads. A final * makes a prefix.</param>
public sealed record AccessTemplate(AccessRole Role, IReadOnlyList<string> Topics)
{
    /// <summary>The group of a consumer, or the <c>application.id</c> of a Streams application.</summary>
    public string? Group { get; init; }

    /// <summary>The transactional ID of a producer; null if it has none.</summary>
    public string? TransactionalId { get; init; }

    /// <summary>The topics that a Streams application writes.</summary>
    public IReadOnlyList<string> OutputTopics { get; init; } = [];

    /// <summary>Returns what is missing or superfluous for the role, or null if nothing is.</summary>
    public string? FindProblem() =>
        this switch
        {
            { Topics.Count: 0 } => "every role needs a topic",
            { Role: AccessRole.Consumer, Group: null } => "a consumer needs a group",
            { Role: AccessRole.Streams, Group: null } => "a Streams application needs its application ID as the group",
            { Role: AccessRole.Streams, Group: [.., '*'] } => "an application ID cannot be a prefix",
            { Role: AccessRole.Producer, Group: not null } => "a producer has no group",
            { Role: not AccessRole.Producer, TransactionalId: not null } => "only a producer takes a transactional ID",
            { Role: not AccessRole.Streams, OutputTopics.Count: > 0 } =>
                "only a Streams application takes output topics",
            _ => FindInvalidName(),
        };

    /// <summary>Splits a list of topics at commas and spaces, which no topic name contains.</summary>
    public static string[] SplitTopics(string list) =>
        list.Split([',', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the ACLs of the role that a user does not have yet.</summary>
    /// <param name="cluster">Null if it is unknown.</param>
    public Draft<JsonArray> ToAcls(KafkaUser user, Resource? cluster)
    {
        var notes = new List<string>();
        var granted = AclBinding.Of(user).ToHashSet();
        var missing = new JsonArray();
        foreach (var acl in Expand(user, cluster, notes))
        {
            var operations = acl
                .Operations.Where(operation =>
                    !granted.Contains(BindingOf(acl, AclOperation.All)) && granted.Add(BindingOf(acl, operation))
                )
                .Select(operation => (JsonNode?)operation.ToString())
                .ToArray();
            if (operations.Length == 0)
                continue;

            var resource = new JsonObject
            {
                ["type"] = Print.EnumValue(acl.Resource.Type),
                ["name"] = acl.Resource.Name,
            };
            if (acl.Resource.PatternType == AclPatternType.Prefixed)
                resource["patternType"] = Print.EnumValue(AclPatternType.Prefixed);
            missing.Add(new JsonObject { ["resource"] = resource, ["operations"] = new JsonArray(operations) });
        }
        return new(missing, [.. notes]);
    }

    /// <summary>
    /// Kafka accepts an ACL for any text, so a list or a regular expression would silently allow nothing.
    /// </summary>
    private string? FindInvalidName()
    {
        if (Topics.Concat(OutputTopics).FirstOrDefault(name => !StemOf(name).All(IsTopicCharacter)) is { } topic)
            return $"{Print.Value(topic)} matches no topic; use letters, digits, '.', '_', '-' and a final *";
        return new[] { Group, TransactionalId }
            .OfType<string>()
            .Where(id => StemOf(id).AsSpan().ContainsAny(',', '*'))
            .Select(id => $"{Print.Value(id)} must be one ID or a prefix with a final *; add each ID separately")
            .FirstOrDefault();

        static string StemOf(string name) => name.EndsWith('*') ? name[..^1] : name;

        static bool IsTopicCharacter(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '_' or '-';
    }

    private static AclBinding BindingOf(Acl acl, AclOperation operation) =>
        new(acl.Resource, operation, acl.Permission, acl.Host);

    private static Acl Allow(AclResourceType type, string name, params AclOperation[] operations) =>
        new()
        {
            Resource = name is [_, .., '*']
                ? new AclResource
                {
                    Type = type,
                    Name = name[..^1],
                    PatternType = AclPatternType.Prefixed,
                }
                : new AclResource { Type = type, Name = name },
            Operations = operations,
        };

    /// <summary>Returns whether neither the grant nor a policy denies an ACL.</summary>
    private static bool IsAllowed(Acl acl, KafkaUser user, Resource? cluster)
    {
        if (cluster is null)
            return true;

        var candidate = user with { Spec = user.Spec with { Acls = [acl] } };
        var related = new RelatedResourceSet([cluster], isComplete: false);
        return !TenantAccess.CheckLimits(candidate, cluster, related).Any()
            && !PolicyChecks
                .Evaluate(candidate, related, time: null)
                .Exists(violation => violation is { RuleId: PolicyRule.Acls, Severity: Severity.Deny });
    }

    /// <summary>Read and Write imply Describe, and Write is enough for an idempotent producer (KIP-679).</summary>
    private IEnumerable<Acl> Expand(KafkaUser user, Resource? cluster, List<string> notes)
    {
        foreach (var topic in Topics)
            yield return Allow(
                AclResourceType.Topic,
                topic,
                Role == AccessRole.Producer ? AclOperation.Write : AclOperation.Read
            );
        foreach (var topic in OutputTopics)
            yield return Allow(AclResourceType.Topic, topic, AclOperation.Write);
        if (Group is not null)
            yield return Allow(AclResourceType.Group, Group, AclOperation.Read);
        if (TransactionalId is not null)
            yield return Allow(AclResourceType.TransactionalId, TransactionalId, AclOperation.Write);
        if (Role != AccessRole.Streams)
            yield break;

        var prefix = $"{Group}-*";
        var internalTopics = Allow(
            AclResourceType.Topic,
            prefix,
            AclOperation.Read,
            AclOperation.Write,
            AclOperation.DescribeConfigs
        );
        var optional = new (Acl Acl, string Consequence)[]
        {
            (
                Allow(AclResourceType.Topic, prefix, AclOperation.Create),
                "create its internal topics, so declare them as KafkaTopics"
            ),
            (
                Allow(AclResourceType.Topic, prefix, AclOperation.Delete),
                "delete processed records from its repartition topics, so give them a retention"
            ),
        };
        foreach (var (acl, consequence) in optional)
        {
            if (!IsAllowed(internalTopics, user, cluster) || IsAllowed(acl, user, cluster))
                internalTopics = internalTopics with { Operations = [.. internalTopics.Operations, .. acl.Operations] };
            else
                notes.Add($"the application may not {consequence}");
        }
        yield return internalTopics;

        var transactions = Allow(AclResourceType.TransactionalId, prefix, AclOperation.Write);
        if (IsAllowed(transactions, user, cluster))
            yield return transactions;
        else
            notes.Add("the application may not use transactions, which exactly-once processing needs");
    }
}
