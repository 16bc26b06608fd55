using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class SourceStatusTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddHours(1);

    private static readonly Revision ValidRevision = new World().HasInGit(World.Topic()).Revision;

    private static readonly Revision InvalidRevision = ValidRevision with
    {
        Commit = World.Commit with { Sha = new string('b', 40) },
        Errors = [new ManifestError("topics.yaml", 3, 1, null, "KT-07", "must be at least 1")],
    };

    [Fact]
    public void Source_is_ready_once_its_newest_commit_is_active()
    {
        var status = Next(
            null,
            new SourceReport
            {
                Latest = ValidRevision,
                Active = ValidRevision,
                ReadAt = Now,
            }
        )!;

        Assert.Equal(
            ("Ready", "True", "RevisionInForce"),
            Assert.Single(status.Conditions) is var ready ? (ready.Type, ready.Status, ready.Reason) : default
        );
        Assert.Equal(
            (ValidRevision.Commit.Sha, ValidRevision.Commit.Sha, Now, 2L),
            (status.Commit, status.Head, status.LastReadAt, status.ObservedGeneration)
        );
    }

    [Fact]
    public void Poll_with_the_same_result_does_not_change_the_status()
    {
        var report = new SourceReport
        {
            Latest = ValidRevision,
            Active = ValidRevision,
            ReadAt = Now,
        };
        var status = Next(null, report);

        Assert.Same(status, Next(status, report with { ReadAt = Now.AddMinutes(1) }));
        Assert.Same(status, Next(status, new SourceReport()));
    }

    [Fact]
    public void Unreachable_source_is_retried_and_reports_its_last_read_time()
    {
        var status = Next(
            null,
            new SourceReport
            {
                Latest = ValidRevision,
                Active = ValidRevision,
                ReadAt = Now,
            }
        );

        var unreachable = Next(
            status,
            new SourceReport
            {
                Latest = ValidRevision,
                Active = ValidRevision,
                ReadAt = Now.AddMinutes(5),
                Error = new BlockReason("Unreachable", "the server cannot be reached"),
            }
        )!;

        Assert.Equal(
            ["Ready=False", "Reconciling=True"],
            unreachable.Conditions.Select(condition => $"{condition.Type}={condition.Status}")
        );
        Assert.Equal((ValidRevision.Commit.Sha, Now.AddMinutes(5)), (unreachable.Commit, unreachable.LastReadAt));
    }

    [Fact]
    public void Invalid_commit_is_reported_while_the_previous_commit_stays_active()
    {
        var status = Next(null, new SourceReport { Latest = InvalidRevision, Active = ValidRevision })!;

        Assert.Equal(
            ["Ready=False", "Stalled=True"],
            status.Conditions.Select(condition => $"{condition.Type}={condition.Status}")
        );
        Assert.Equal(
            "commit bbbbbbbb was rejected: topics.yaml:3:1: must be at least 1 [KT-07]; commit aaaaaaaa remains active",
            status.Conditions[0].Message
        );
        Assert.Equal((ValidRevision.Commit.Sha, InvalidRevision.Commit.Sha), (status.Commit, status.Head));
    }

    [Fact]
    public void Applied_commit_advances_only_when_no_change_is_left()
    {
        var second = ValidRevision with { Commit = World.Commit with { Sha = new string('c', 40) } };
        var first = new SourceReport { Latest = ValidRevision, Active = ValidRevision };

        var pending = Next(null, first);
        var applied = Next(pending, first with { IsApplied = true });
        var superseded = Next(applied, new SourceReport { Latest = second, Active = second });

        Assert.Null(pending!.AppliedCommit);
        Assert.Equal(ValidRevision.Commit.Sha, applied!.AppliedCommit);
        Assert.Equal((second.Commit.Sha, ValidRevision.Commit.Sha), (superseded!.Commit, superseded.AppliedCommit));
    }

    [Fact]
    public void Suspended_source_is_ready() =>
        Assert.Equal(
            ("True", "Suspended"),
            Next(
                null,
                new SourceReport
                {
                    Latest = ValidRevision,
                    Active = ValidRevision,
                    IsSuspended = true,
                }
            )!.Conditions[0]
                is var ready
                ? (ready.Status, ready.Reason)
                : default
        );

    private static GitSourceStatus? Next(GitSourceStatus? previous, SourceReport report) =>
        SourceStatus.Next(previous, 2, report, Now);
}
