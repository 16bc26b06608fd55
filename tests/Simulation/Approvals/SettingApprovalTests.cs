using GitOpsKafka.Core.Operations;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

/// <summary>A setting that deletes records waits for an approval of its result, whatever has caused it.</summary>
public sealed class SettingApprovalTests
{
    private const string Required = "ApprovalRequired";

    [Fact]
    public void Typo_waits_with_what_would_be_lost_and_a_revert_cancels_it() =>
        Run(async platform =>
        {
            var other = TopicYaml.Replace("ledger", "refunds", StringComparison.Ordinal);
            await platform.PushAsync(Original.SetItem(TopicFile, TopicWith(Hour)).Add("refunds.yaml", other));

            Assert.Equal(Month, platform.Retention);
            Assert.NotNull(platform.Kafka.Topics.Find("refunds"));
            Assert.Matches(
                "retention.ms 30d → 1h.*topic ledger has .* of records, the oldest from 2026-01-01.*\"billing\"",
                platform.BlockOf(Topic)!.Explanation
            );
            Assert.Equal(platform.BlockOf(Topic)!.Explanation, Assert.Single(platform.Records).Status.Message);

            await platform.CommitAsync(TopicFile, TopicYaml);

            Assert.Null(platform.BlockOf(Topic));
            Assert.Empty(await platform.Platform.FindProblemsAsync());
            Assert.Equal(OperationPhase.Withdrawn, Assert.Single(platform.Records).Status.Phase);
        });

    [Fact]
    public void Dropped_line_waits_with_the_value_that_the_same_commit_gives_the_default() =>
        Run(async platform =>
        {
            var dropped = TopicYaml[..TopicYaml.IndexOf("  config:", StringComparison.Ordinal)];

            await platform.PushAsync(
                Original.SetItem(TopicFile, dropped).SetItem(ClusterFile, ClusterYaml.Replace("1209600000", Hour))
            );

            Assert.Contains("retention.ms 30d → 1h", platform.BlockOf(Topic)!.Explanation);
            Assert.Equal(platform.BlockOf(Topic)!.Explanation, Assert.Single(platform.Records).Status.Message);
        });

    [Fact]
    public void Commit_that_waits_is_never_audited_as_drift() =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, TopicWith(Day));
            await platform.CommitAsync(UserFile, UserYaml.Replace("[Read]", "[Read, Write]"));
            await platform.AnnotateAsync(Topic, $"retention.ms={Day}{Until}");

            Assert.Equal(Day, platform.Retention);
            var events = platform.Platform.Events;
            Assert.DoesNotContain(events, found => found is PlatformEvent.ChangeBlocked { Cause.Kind: "drift" });
            Assert.DoesNotContain(events, found => found is PlatformEvent.ChangeRequested { Cause.Kind: "drift" });
        });

    [Fact]
    public void Line_that_the_plan_prints_approves_its_own_commit() =>
        Run(async platform =>
        {
            var plan = await platform.Platform.PlanAsync(Original.SetItem(TopicFile, TopicWith(Day)));
            Assert.Contains("retention.ms=86400000 until 20", JsonSerializer.Serialize(plan), StringComparison.Ordinal);

            await platform.CommitAsync(TopicFile, WithApproval(TopicWith(Day), $"retention.ms={Day}{Until}"));

            Assert.Equal(Day, platform.Retention);
            var request = platform
                .Platform.Events.OfType<PlatformEvent.ChangeRequested>()
                .Last(found => found.Approval is not null);
            Assert.StartsWith("Ada <ada@example.com> in commit", request.Approval!.By, StringComparison.Ordinal);
        });

    [Theory]
    [InlineData(true)]
    [SoakData(false)]
    public void Dropped_line_is_approved_afterward(bool isInGit) =>
        Run(async platform =>
        {
            var dropped = TopicYaml[..TopicYaml.IndexOf("  config:", StringComparison.Ordinal)];
            await platform.CommitAsync(TopicFile, dropped);
            Assert.Equal(Month, platform.Retention);
            var value = platform.SuggestionOf(Topic);
            Assert.StartsWith("retention.ms=default until", value, StringComparison.Ordinal);

            await (
                isInGit
                    ? platform.CommitAsync(TopicFile, WithApproval(dropped, value))
                    : platform.AnnotateAsync(Topic, value)
            );

            Assert.Null(platform.Retention);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
            Assert.Equal(OperationPhase.Succeeded, Assert.Single(platform.Records).Status.Phase);
        });

    [Theory]
    [InlineData($"retention.ms={Day}{Until}")]
    [InlineData($"retention.ms={Hour} until 2025-12-31")]
    [SoakData($"delete{Until}")]
    public void Approval_of_another_result_or_an_expired_one_allows_nothing(string value) =>
        Run(async platform =>
        {
            await platform.CommitAsync(TopicFile, WithApproval(TopicWith(Hour), value));

            Assert.Equal((Month, Required), (platform.Retention, platform.BlockOf(Topic)?.Code));
        });

    [Fact]
    public void Approval_counts_once_so_that_later_drift_waits() =>
        Run(async platform =>
        {
            var approved = WithApproval(TopicWith(Day), $"retention.ms={Day}{Until}");
            await platform.CommitAsync(TopicFile, approved);
            platform.SetRetention("-1");
            await platform.WaitAsync(10);
            Assert.Equal(("-1", Required), (platform.Retention, platform.BlockOf(Topic)?.Code));

            await platform.CommitAsync(TopicFile, TopicYaml.Replace(Month, "-1", StringComparison.Ordinal));
            await platform.CommitAsync(TopicFile, approved);
            Assert.Equal("-1", platform.Retention);

            await platform.AnnotateAsync(Topic, platform.SuggestionOf(Topic));
            Assert.Equal(Day, platform.Retention);
        });

    [Fact]
    public void Renamed_manifest_does_not_renew_its_approval() =>
        Run(async platform =>
        {
            var approved = WithApproval(TopicWith(Day), $"retention.ms={Day}{Until}");
            await platform.CommitAsync(TopicFile, approved);
            platform.SetRetention("-1");

            var renamed = approved.Replace("name: ledger", "name: book", StringComparison.Ordinal);
            await platform.CommitAsync(TopicFile, renamed + "  topicName: ledger\n");

            Assert.Equal("-1", platform.Retention);
        });

    [Fact]
    public void Approval_that_was_in_Git_before_the_start_approves_nothing() =>
        Run(async platform =>
        {
            await platform.AnnotateAsync(Topic, "true", MetadataKeys.Suspend);
            await platform.CommitAsync(TopicFile, WithApproval(TopicWith(Day), $"retention.ms={Day}{Until}"));
            platform.Platform.Kill("reconciler");
            await platform.WaitAsync();

            await platform.AnnotateAsync(Topic, null, MetadataKeys.Suspend);

            Assert.Equal((Month, Required), (platform.Retention, platform.BlockOf(Topic)?.Code));
        });

    [Theory]
    [InlineData(0, Day)]
    [InlineData(5, "-1")]
    public void Adoption_waits_only_if_the_topic_has_records(int recordsPerSecond, string expected) =>
        Run(async platform =>
        {
            var config = ImmutableDictionary<string, string>.Empty.Add("retention.ms", "-1");
            var topic = platform.Kafka.Topics.Create("refunds", 2, 1, config);
            if (recordsPerSecond > 0)
                platform.Kafka.SetTraffic("refunds", recordsPerSecond, platform.Platform.Environment.Clock.GetUtcNow());
            await platform.WaitAsync(1);

            await platform.CommitAsync(
                "refunds.yaml",
                TopicWith(Day).Replace("ledger", "refunds", StringComparison.Ordinal)
            );

            Assert.Equal(expected, topic.Config["retention.ms"]);
        });

    [Theory]
    [InlineData("compact", 5, 2)]
    [SoakData("compact", 0, 4)]
    [InlineData("delete", 5, 4)]
    public void More_partitions_wait_only_in_a_compacted_topic_with_records(
        string policy,
        int recordsPerSecond,
        int expected
    ) =>
        Run(async platform =>
        {
            var balances = TopicYaml
                .Replace("ledger", "balances")
                .Replace($"retention.ms: {Month}", $"cleanup.policy: {policy}");
            await platform.CommitAsync("balances.yaml", balances);
            if (recordsPerSecond > 0)
                platform.Kafka.SetTraffic(
                    "balances",
                    recordsPerSecond,
                    platform.Platform.Environment.Clock.GetUtcNow()
                );
            await platform.WaitAsync(1);

            await platform.CommitAsync("balances.yaml", balances.Replace("partitions: 2", "partitions: 4"));

            Assert.Equal(expected, platform.Kafka.Topics.Find("balances")!.Partitions.Length);
        });

    [Fact]
    public void More_partitions_in_a_compacted_topic_can_be_reverted_or_approved() =>
        Run(async platform =>
        {
            var compacted = TopicYaml + "    cleanup.policy: compact,delete\n";
            var grown = compacted.Replace("partitions: 2", "partitions: 4");
            await platform.CommitAsync(TopicFile, WithApproval(compacted, $"cleanup.policy=compact,delete{Until}"));
            await platform.CommitAsync(TopicFile, grown);
            Assert.StartsWith("partitions=4 until", platform.SuggestionOf(Topic), StringComparison.Ordinal);

            await platform.CommitAsync(TopicFile, compacted);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
            Assert.Equal(2, platform.Kafka.Topics.Find(Topic.Name)!.Partitions.Length);

            await platform.CommitAsync(TopicFile, WithApproval(grown, $"partitions=4{Until}"));
            Assert.Equal(4, platform.Kafka.Topics.Find(Topic.Name)!.Partitions.Length);
        });

    [Fact]
    public void Dropped_line_waits_if_its_commit_lowers_the_default() =>
        Run(async platform =>
        {
            await platform.CommitAsync(ClusterFile, ClusterYaml.Replace("1209600000", Month, StringComparison.Ordinal));
            var dropped = TopicYaml[..TopicYaml.IndexOf("  config:", StringComparison.Ordinal)];

            await platform.PushAsync(Original.SetItem(TopicFile, dropped));

            Assert.Equal((Month, Required), (platform.Retention, platform.BlockOf(Topic)?.Code));
        });
}
