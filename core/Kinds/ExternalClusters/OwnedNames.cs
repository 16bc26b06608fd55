using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>The names that GitOpsKafka may manage on a cluster that others share. Immutable.</summary>
public sealed record OwnedNames
{
    private const int MaxPrefixes = 256;

    [MaxLength(MaxPrefixes)]
    [Description("Name prefixes of the topics that can be managed. Omit it for all topics, or use [] for none.")]
    public IReadOnlyList<string>? TopicPrefixes { get; init; }

    [MaxLength(MaxPrefixes)]
    [Description(
        "Name prefixes of the users that can be managed, without \"User:\". Omit it for all users, or use [] for "
            + "none. It limits whose ACLs are managed, but not the resources that those ACLs name. If it is set, "
            + "quotas without a user name are not written, and undeclared ones are not reported."
    )]
    public IReadOnlyList<string>? UserPrefixes { get; init; }

    [MaxLength(MaxPrefixes)]
    [Description(
        "ID prefixes of the groups that can be managed. Omit it for all groups, or use [] for none. It does not "
            + "limit a KafkaRestore."
    )]
    public IReadOnlyList<string>? GroupPrefixes { get; init; }

    public bool HasGroup(string id) => Matches(GroupPrefixes, id);

    public bool HasTopic(string name) => Matches(TopicPrefixes, name);

    public bool HasUser(string name) => Matches(UserPrefixes, name);

    internal static bool Matches(IReadOnlyList<string>? prefixes, string name) =>
        prefixes is null
        || prefixes.Any(prefix => !string.IsNullOrEmpty(prefix) && name.StartsWith(prefix, StringComparison.Ordinal));
}
