using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class AuditCommandTests : AuditTestBase
{
    [Fact]
    public async Task Drift_does_not_name_the_author_of_the_active_commit()
    {
        var result = await Harness.RunAsync("audit", "list", "--resource", "topic/streaming/payments", "-o", "json");

        Assert.Contains("kubectl-edit", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Ada", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Later_request_supersedes_a_blocked_change()
    {
        Publish("reconciler-2", (100, SampleEvents.Requested("c0ffee00", SampleEvents.Topic("payments"))));

        var result = await Harness.RunAsync("audit", "list");

        Assert.Matches("b10c .* superseded .* by change c0ffee00", result.Output);
    }

    [Fact]
    public async Task List_prints_one_line_per_change_with_its_author_and_outcome()
    {
        var result = await Harness.RunAsync("audit", "list");

        Assert.Equal(
            """
            TIME                   CHANGE     RESOURCE                        OPERATION   COMMIT     AUTHOR                OUTCOME   DURATION   MESSAGE
            2026-03-01 12:00:00Z   4f2a91c0   KafkaTopic/streaming/orders     update      aaaaaaaa   Ada                   applied   5s         
            2026-03-01 12:01:00Z   4f770000   KafkaCluster/streaming/orders   update      aaaaaaaa   Ada                   open      -          restarted orders-brokers-1 (2 of 3)
            2026-03-01 12:01:30Z   b10c       KafkaTopic/streaming/payments   delete      -          drift: kubectl-edit   blocked   -          Remove the protection first. [DeletionProtected]

            """,
            result.Output
        );
        Assert.Equal("3 changes, 1 open\n", result.Error);
    }

    [Fact]
    public async Task Outcome_shows_what_clients_experienced()
    {
        const string Figures = "97.5% available (9 of 360 probes failed), p99 480ms, 1 record lost, paused for 62s";
        var clients = new ClientImpactData(360, 9, 1, 97.5, 480, 62_000);
        Publish(
            "worker-2",
            (
                200,
                new PlatformEvent.ChangeApplied(OpenChangeId, Cluster, ["restart"], 1200, false) { Clients = clients }
            )
        );

        var list = await Harness.RunAsync("audit", "list");
        var show = await Harness.RunAsync("audit", "show", OpenChangeId);
        var json = await Harness.RunAsync("audit", "show", OpenChangeId, "-o", "json");

        Assert.Contains($"clients: {Figures}\n", list.Output, StringComparison.Ordinal);
        Assert.Contains($"\nclients    {Figures}\n", show.Output, StringComparison.Ordinal);
        Assert.Equal(9, JsonElement.Parse(json.Output).GetProperty("clients").GetProperty("failedProbes").GetInt32());
        Assert.Equal(3, (await Harness.RunAsync("audit", "verify")).Code);
    }

    [Theory]
    [InlineData("1", "--resource", "KafkaTopic/streaming/orders")]
    [InlineData("1", "--resource", "topic/streaming/orders")]
    [InlineData("1", "--resource", "gkt/orders", "-n", "streaming")]
    [InlineData("3", "-n", "streaming")]
    [InlineData("0", "-n", "other")]
    [InlineData("3", "-n", "other", "-A")]
    [InlineData("2", "--since", "2h59m30s")]
    [InlineData("1", "--open")]
    [InlineData("3", "--commit", "AAAA")]
    [InlineData("0", "--commit", "bbbb")]
    [InlineData("2", "--author", "ADA")]
    [InlineData("1", "--author", "kubectl-edit")]
    [InlineData("0", "--author", "grace")]
    [InlineData("0", "--field", "segment.ms")]
    [InlineData("2", "--since", "2026-03-01T12:00:30Z")]
    [InlineData("2", "--since", "179.5m")]
    public async Task List_can_be_filtered(string count, params string[] options) =>
        Assert.StartsWith(
            $"{count} change",
            (await Harness.RunAsync(["audit", "list", .. options])).Error,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Field_filter_finds_a_setting_of_a_created_resource()
    {
        var creation = SampleEvents.Requested("c0ffee00", SampleEvents.Topic("carts")) with
        {
            Operation = ChangeOperation.Create,
            Deltas = [],
            Manifest = SampleEvents.Json("""{"spec":{"config":{"segment.ms":5}}}"""),
        };
        Publish("reconciler-2", (80, creation));

        var listed = await Harness.RunAsync("audit", "list", "--field", "segment.ms");

        Assert.StartsWith("1 change", listed.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task List_names_the_cause_of_a_change_that_began_before_since()
    {
        var all = await Harness.RunAsync("audit", "list", "--open");

        Assert.Equal(all, await Harness.RunAsync("audit", "list", "--since", "2026-03-01T12:01:05Z", "--open"));
        Assert.Equal(
            "2 changes, 1 open\n",
            (await Harness.RunAsync("audit", "list", "--since", "2026-03-01T12:01:05Z", "--commit", "aaaa")).Error
        );
    }

    [Fact]
    public async Task List_names_no_commit_for_a_change_that_an_unknown_change_superseded()
    {
        Publish("worker-2", (100, new PlatformEvent.ChangeSuperseded(OpenChangeId, Cluster, 0)));

        Assert.Contains("by a newer change\n", (await Harness.RunAsync("audit", "list")).Output);
    }

    [Fact]
    public void Table_keeps_its_rows_and_columns_with_any_text() =>
        Assert.Equal(
            ["GROUP       LAG", "a\\u202e b   1 2"],
            new TextTable("Group", "Lag")
                .Lines([
                    ["a\u202e\nb", "1\n2"],
                ])
                .Select(line => line.ToString())
        );

    [Fact]
    public async Task List_prints_only_the_change_ids_with_output_name() =>
        Assert.Matches(
            @"^4f2a91c0\w*\n4f770000\w*\nb10c\n\z",
            (await Harness.RunAsync("audit", "list", "-o", "name")).Output
        );

    [Fact]
    public async Task List_supports_json_output()
    {
        var changes = JsonElement.Parse((await Harness.RunAsync("audit", "list", "-o", "json")).Output);

        Assert.Equal(
            ["applied", "open", "blocked"],
            changes.EnumerateArray().Select(change => change.GetProperty("outcome").GetString())
        );
        Assert.Equal(5000, changes[0].GetProperty("durationMs").GetDouble());
    }

    [Fact]
    public async Task Show_prints_the_full_history_of_one_change()
    {
        var result = await Harness.RunAsync("audit", "show", "4f2a");

        var heads = Harness.AuditLog.ToLookup(
            record => SampleAuditLog.Envelope(record).Producer,
            record => SampleAuditLog.Envelope(record).Chain[..12]
        );
        Assert.Equal(
            $"""
            change     4f2a91c0d1e2f3a4b5c6d7e8f9a0b1c2d3e4f5a6
            resource   KafkaTopic/streaming/orders
            operation  update
            cause      commit {new string('a', 40)} on main of https://git.example.org/streaming/platform
                       by Ada <ada@example.org> at 2026-03-01 11:55:00Z
                         Raise retention of orders
                         
                         Agreed with "finance" — see ☂.
            plan       plan-1
            outcome    applied after 5s
            fields
              spec.config[retention.ms]: 1000 → absent
              spec.partitions: absent → 6
            effects
              1. set on topic orders: retention.ms=1000 (data loss)

            TIME                   EVENT              PARTITION   OFFSET   PRODUCER          CHAIN          MESSAGE
            2026-03-01 12:00:00Z   change.requested   0           0        reconciler-1 #1   {heads[
                "reconciler-1"
            ].First()}   update because of commit aaaaaaaa by Ada: set on topic orders: retention.ms=1000
            2026-03-01 12:00:01Z   change.started     0           3        worker-1 #1       {heads[
                "worker-1"
            ].First()}   by worker-1, attempt 1
            2026-03-01 12:00:05Z   change.applied     0           4        worker-1 #2       {heads[
                "worker-1"
            ].ElementAt(1)}   set retention.ms in 1.2s

            """,
            result.Output
        );
    }

    [Fact]
    public async Task Show_as_json_contains_the_events_as_published()
    {
        var json = JsonElement.Parse((await Harness.RunAsync("audit", "show", AppliedChangeId, "-o", "json")).Output);

        Assert.Equal(3, json.GetProperty("events").GetArrayLength());
        Assert.Equal(
            "io.gitopskafka.change.requested.v1",
            json.GetProperty("events")[0].GetProperty("event").GetProperty("type").GetString()
        );
    }

    [Fact]
    public async Task Show_lists_every_partition_that_moved()
    {
        var move = new PartitionMove("orders", 3, [1, 2], [4, 2], 1000, "broker 1 is drained");
        Publish(
            "worker-2",
            (
                80,
                new PlatformEvent.ChangeProgressed(OpenChangeId, Cluster, "move partitions off broker 1", 0, 1)
                {
                    Moves = [move],
                }
            )
        );

        Assert.Contains(
            "moves\n  orders-3: 1, 2 → 4, 2 (broker 1 is drained)\n",
            (await Harness.RunAsync("audit", "show", OpenChangeId)).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Show_prints_only_the_latest_copy_progress()
    {
        PlatformEvent Copying(long left) =>
            new PlatformEvent.ChangeProgressed(OpenChangeId, Cluster, "move partitions off broker 1", 0, 1)
            {
                Copying = new CopyProgressData(left << 30, null, null, "orders-3"),
            };
        Publish("worker-2", (80, Copying(5)), (83, Copying(4)));

        var shown = (await Harness.RunAsync("audit", "show", OpenChangeId)).Output;

        Assert.Contains(
            "open: move partitions off broker 1 (0 of 1): 4 GiB left; copying orders-3\n",
            shown,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("5 GiB left", shown, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, "by a newer change")]
    [InlineData(1_798_000_000_000, "by a newer commit")]
    public async Task Superseded_change_is_described_without_a_sequence_number(long sequence, string expected)
    {
        Publish("worker-2", (95, new PlatformEvent.ChangeSuperseded(OpenChangeId, Cluster, sequence)));

        var listed = await Harness.RunAsync("audit", "list", "--resource", $"{Cluster}");

        Assert.Contains($"   {expected}\n", listed.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Defaults_of_the_event_cluster_are_not_shown_as_a_manual_change()
    {
        var cause = CauseData.Of(new Cause.FromKubectl(SampleEvents.Commit, ["gitopskafka"])) with
        {
            IsHandApplied = true,
        };
        Publish(
            "reconciler-2",
            (95, SampleEvents.Requested("4a4d", SampleEvents.Topic("trial")) with { Cause = cause })
        );

        var listed = await Harness.RunAsync("audit", "list", "--resource", "KafkaTopic/streaming/trial");
        var shown = await Harness.RunAsync("audit", "show", "4a4d");

        Assert.Contains("   -        configured defaults   open ", listed.Output, StringComparison.Ordinal);
        Assert.Contains(
            "cause      the worker applied the configured defaults",
            shown.Output,
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// A commit is always active, but it has nothing to do with a resource that is not managed by Git.
    /// </summary>
    [Fact]
    public async Task Change_to_an_unmanaged_resource_is_attributed_to_its_field_manager_not_the_commit_author()
    {
        var cause = CauseData.Of(new Cause.FromKubectl(SampleEvents.Commit, ["kubectl-edit"])) with
        {
            IsHandApplied = true,
        };
        Publish(
            "reconciler-2",
            (95, SampleEvents.Requested("4a4d", SampleEvents.Topic("trial")) with { Cause = cause })
        );

        var listed = await Harness.RunAsync("audit", "list", "--resource", "KafkaTopic/streaming/trial");
        var shown = await Harness.RunAsync("audit", "show", "4a4d");

        Assert.Contains(
            "   update      -        manual: kubectl-edit   open ",
            listed.Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "cause      changed in the cluster by kubectl-edit; the resource is not managed by Git\n",
            shown.Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("Ada", listed.Output + shown.Output, StringComparison.Ordinal);
        Assert.StartsWith(
            "3 changes",
            (await Harness.RunAsync("audit", "list", "--commit", "aaaa")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Failed_change_is_superseded_by_the_next_change()
    {
        Publish(
            "worker-2",
            (80, new PlatformEvent.ChangeFailed(OpenChangeId, Cluster, "DeadlineExceeded", "Nothing moved.", true, 1))
        );
        Assert.Contains(
            " retrying   -          Nothing moved. [DeadlineExceeded]",
            (await Harness.RunAsync("audit", "list", "--open")).Output,
            StringComparison.Ordinal
        );

        Publish("reconciler-2", (95, SampleEvents.Requested("4a4d", Cluster)));

        Assert.Contains(
            " superseded   35s        by change 4a4d",
            (await Harness.RunAsync("audit", "list")).Output,
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "1 change, 1 open\n",
            (await Harness.RunAsync("audit", "list", "--open")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Request_by_annotation_shows_the_requester_and_the_active_commit()
    {
        Publish(
            "reconciler-2",
            (
                95,
                SampleEvents.Requested("4a4d", Cluster) with
                {
                    Cause = CauseData.Of(new Cause.FromKubectl(SampleEvents.Commit, ["gitopskafka-cli"])),
                }
            )
        );

        Assert.Contains(
            "   aaaaaaaa   manual: gitopskafka-cli ",
            (await Harness.RunAsync("audit", "list")).Output,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "changed in the cluster by gitopskafka-cli; the active revision is:\n           commit aaaa",
            (await Harness.RunAsync("audit", "show", "4a4d")).Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("4f", "2 change ids start with 4f")]
    [InlineData("dead", "no change id starts with dead")]
    public async Task Show_requires_a_prefix_that_matches_exactly_one_change(string id, string message)
    {
        var result = await Harness.RunAsync("audit", "show", id);

        Assert.Equal(1, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Follow_prints_one_line_per_event()
    {
        var result = await Harness.RunAsync("audit", "follow", "--resource", "KafkaCluster/streaming/orders");

        Assert.Equal(
            """
            2026-03-01 12:01:00Z  change.requested    4f770000  KafkaCluster/streaming/orders  update because of commit aaaaaaaa by Ada: set on topic orders: retention.ms=1000
            2026-03-01 12:01:01Z  change.started      4f770000  KafkaCluster/streaming/orders  by worker-1, attempt 1
            2026-03-01 12:01:10Z  change.progressed   4f770000  KafkaCluster/streaming/orders  restarted orders-brokers-1 (2 of 3)

            """,
            result.Output
        );
    }

    [Fact]
    public async Task Follow_as_json_prints_one_object_per_line()
    {
        var lines = (await Harness.RunAsync("audit", "follow", "-o", "json")).Output.TrimEnd().Split('\n');

        Assert.Equal(7, lines.Length);
        Assert.All(lines, line =>
            Assert.StartsWith(
                "io.gitopskafka.change.",
                JsonElement.Parse(line).GetProperty("event").GetProperty("type").GetString(),
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task Records_that_are_not_events_are_counted_and_skipped()
    {
        Harness.AuditLog.Add(new AuditLogRecord(2, 0, "orders", "hello"u8.ToArray(), SampleEvents.Noon));

        Assert.Contains(
            "warning: skipped 1 unrecognized record",
            (await Harness.RunAsync("audit", "list")).Error,
            StringComparison.Ordinal
        );
        Assert.Equal(1, (await Harness.RunAsync("audit", "verify")).Code);
    }

    [Fact]
    public async Task Missing_bootstrap_address_is_a_usage_error()
    {
        Harness.Environment.Clear();

        var result = await Harness.RunAsync("audit", "list");

        Assert.Equal(2, result.Code);
        Assert.StartsWith(
            "error: no audit log is specified; pass --bootstrap-servers",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Kafka_config_file_is_read_and_its_values_are_never_printed()
    {
        Harness.Environment.Clear();
        Harness.Write("kafka.properties", "# the bus\nbootstrap.servers = kafka:9093\nsasl.password=hunter2\n");

        Assert.Equal(0, (await Harness.RunAsync("audit", "list", "--kafka-config", "kafka.properties")).Code);
        var malformed = await Harness
            .Write("kafka.properties", "sasl.username=ada\nhunter2\n")
            .RunAsync("audit", "list", "--kafka-config", "kafka.properties");
        Assert.Equal("error: kafka.properties:2: expected name=value\n", malformed.Error);
    }
}
