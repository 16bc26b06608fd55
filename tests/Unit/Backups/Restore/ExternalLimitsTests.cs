using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class ExternalLimitsTests
{
    private const sbyte Deny = 2;
    private const sbyte Allow = 3;

    private static readonly RestorePlan Plan = new()
    {
        Checkpoint = new CheckpointSummary(1, DateTimeOffset.UnixEpoch, "hash", null),
        Topics = [],
        Acls = [Acl("billing-app", Deny), Acl("search", Allow), Acl("*", Deny), Acl("Ops", Deny), Acl("ops", Allow)],
        Quotas = [Quota("user", "billing-app"), Quota("user", null), Quota("client-id", "billing-app")],
    };

    [Fact]
    public void Restore_never_denies_access_to_itself_or_to_everyone()
    {
        var plan = Apply(new ExternalKafkaClusterSpec { Principal = "User:ops" });

        Assert.Equal([Acl("billing-app", Deny), Acl("search", Allow), Acl("ops", Allow)], plan.Acls);
        Assert.Equal(Plan.Quotas, plan.Quotas);
    }

    [Fact]
    public void Restore_omits_the_ACLs_and_quotas_of_other_owners_and_counts_them()
    {
        var plan = Apply(new ExternalKafkaClusterSpec { Ownership = new OwnedNames { UserPrefixes = ["billing-"] } });

        Assert.Equal([Acl("billing-app", Deny)], plan.Acls);
        Assert.Equal([Plan.Quotas[0]], plan.Quotas);
        Assert.StartsWith("The restore omits 4 ACLs and 2 quotas", plan.Warnings[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("*")]
    public void Empty_or_invalid_prefixes_own_nothing(string? prefix)
    {
        var ownership = new OwnedNames { UserPrefixes = prefix is null ? [] : [prefix] };

        Assert.Empty(Apply(new ExternalKafkaClusterSpec { Ownership = ownership }).Acls);
    }

    [Fact]
    public void ACLs_are_rejected_where_the_provider_manages_them()
    {
        var failure = Assert.Throws<BackupException>(() => Apply(new() { Provider = KafkaProvider.Aiven }));

        Assert.Contains("Aiven manages the ACLs", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void ACLs_are_rejected_where_the_first_one_can_lock_clients_out()
    {
        var failure = Assert.Throws<BackupException>(() => Apply(new ExternalKafkaClusterSpec { LockoutCheck = true }));

        Assert.Contains("can lock out all other clients", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "billing.readers search")]
    [InlineData("billing.", "billing.readers")]
    [InlineData("*", "")]
    public void Restore_omits_the_groups_of_other_owners_and_names_them(string? prefix, string expected)
    {
        string[] groups = ["billing.readers", "search"];
        var topic = new PlannedTopic
        {
            State = new TopicState
            {
                Name = "invoices",
                Id = "1",
                Partitions = [],
            },
            Checkpoint = new Checkpoint { Time = DateTimeOffset.UnixEpoch, IsComplete = true },
            TargetName = "invoices",
            Offsets = [.. groups.Select(group => new PlannedOffset(group, 0, 1, null, 1))],
        };
        var ownership = new OwnedNames { GroupPrefixes = prefix is null ? null : [prefix] };
        var target = ExternalTargets.Of(ExternalClusterCases.Legacy with { Spec = new() { Ownership = ownership } });

        var plan = ExternalLimits.Apply(
            Plan with
            {
                Topics = [topic],
                GroupStates = [.. groups.Select(group => new GroupState(group, []))],
            },
            target
        );

        Assert.Equal(expected, string.Join(' ', plan.Groups));
        Assert.Equal(plan.Groups, plan.GroupStates.Select(group => group.Name));
        Assert.Equal(prefix is not null, plan.Warnings[0].Contains("search", StringComparison.Ordinal));
    }

    private static RestorePlan Apply(ExternalKafkaClusterSpec spec) =>
        ExternalLimits.Apply(Plan, ExternalTargets.Of(ExternalClusterCases.Legacy with { Spec = spec }));

    private static AclState Acl(string user, sbyte permission) =>
        new(2, "billing.invoices", 3, $"User:{user}", "*", 3, permission);

    private static QuotaState Quota(string type, string? name) =>
        new(
            new Dictionary<string, string?>(StringComparer.Ordinal) { [type] = name },
            new Dictionary<string, double>(StringComparer.Ordinal) { ["producer_byte_rate"] = 1024 }
        );
}
