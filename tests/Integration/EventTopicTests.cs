using CloudNative.CloudEvents;
using CloudNative.CloudEvents.SystemTextJson;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests the event topic as external consumers see it: its configuration, and whether other programs can read its
/// records.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed class EventTopicTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string EventTopic = "gitopskafka.changes";

    [SkippableFact]
    public Task Event_topic_has_unlimited_retention() =>
        RunOnPlatformAsync(async () =>
        {
            using var admin = new AdminClientBuilder(
                new AdminClientConfig { BootstrapServers = Platform.Kafka.BootstrapServers }
            ).Build();

            var described = await admin.DescribeConfigsAsync([
                new ConfigResource { Type = ResourceType.Topic, Name = EventTopic },
            ]);

            Assert.Equal(
                ("delete", "-1", "-1"),
                (
                    described[0].Entries["cleanup.policy"].Value,
                    described[0].Entries["retention.ms"].Value,
                    described[0].Entries["retention.bytes"].Value
                )
            );
        });

    [SkippableFact]
    public Task Kcat_and_the_dotnet_CloudEvents_sdk_read_every_record() =>
        RunOnPlatformAsync(async () =>
        {
            var records = await GenerateRecordsAsync();

            var formatter = new JsonEventFormatter();
            foreach (var record in records)
                CheckEvent(
                    record,
                    formatter.DecodeStructuredModeMessage(
                        record.Bytes,
                        new System.Net.Mime.ContentType("application/cloudevents+json"),
                        [CloudEventAttribute.CreateExtension("partitionkey", CloudEventAttributeType.String)]
                    )
                );
            Skip.If(TestDependencies.Current.KcatSkipReason is not null, TestDependencies.Current.KcatSkipReason);
            await CheckKcatAsync(records);
        });

    [SkippableFact]
    public Task Audit_log_is_intact_and_verification_detects_a_flipped_bit() =>
        RunOnPlatformAsync(async () =>
        {
            var records = await GenerateRecordsAsync();
            var intact = AuditLogVerifier.Verify(records);
            Assert.True(intact.IsIntact, string.Join('\n', intact.Findings.Select(finding => finding.Describe())));
            Output.WriteLine($"{intact.Records} records of {intact.Chains.Length} producers");

            var random = new Random(20260101);
            foreach (var _ in Enumerable.Range(0, 25))
            {
                var index = random.Next(records.Count);
                var bytes = records[index].Bytes.ToArray();
                var position = random.Next(bytes.Length);
                bytes[position] ^= (byte)(1 << random.Next(8));
                var report = AuditLogVerifier.Verify([
                    .. records.Select((record, number) => number == index ? record with { Bytes = bytes } : record),
                ]);
                Assert.False(
                    report.IsIntact,
                    $"verification did not detect the flipped bit in byte {position} of offset "
                        + $"{records[index].Offset} in partition {records[index].Partition}"
                );
            }
        });

    /// <summary>Needs the npm registry, and is skipped if the registry is unreachable.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task JavaScript_CloudEvents_sdk_reads_every_record() =>
        RunOnPlatformAsync(async () =>
        {
            using var folder = new TempFolder("cloudevents");
            var installError = await InstallAsync(folder.Path);
            Skip.If(installError is not null, installError);
            var records = await GenerateRecordsAsync();
            await File.WriteAllLinesAsync(
                folder.File("records.txt"),
                records.Select(record => System.Text.Encoding.UTF8.GetString(record.Bytes.Span))
            );
            await File.WriteAllTextAsync(
                folder.File("read.js"),
                """
                const { HTTP } = require('cloudevents');
                const lines = require('fs').readFileSync('records.txt', 'utf8').split('\n').filter(line => line);
                for (const line of lines) {
                  const event = HTTP.toEvent({ headers: { 'content-type': 'application/cloudevents+json' }, body: line });
                  event.validate();
                  if (event.partitionkey !== event.subject) throw new Error(event.id);
                }
                console.log(lines.length);

                """
            );

            var run = (await ToolRun.RunAsync("node", ["read.js"], default, folder: folder.Path)).EnsureSuccess();

            Assert.Equal($"{records.Count}", run.Output.Trim());
        });

    private static async Task<string?> InstallAsync(string folder)
    {
        try
        {
            // By default, npm waits five minutes for an unresponsive registry before it retries.
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(4));
            var run = await ToolRun.RunAsync(
                "npm",
                [
                    "install",
                    "--silent",
                    "--no-audit",
                    "--no-fund",
                    "--fetch-timeout=15000",
                    "--fetch-retries=5",
                    "--fetch-retry-mintimeout=1000",
                    "--prefix",
                    folder,
                    "cloudevents@10",
                ],
                timeout.Token,
                folder: folder
            );
            return run.ExitCode == 0 ? null : $"npm install cloudevents: {run.Error}";
        }
        catch (System.ComponentModel.Win32Exception exception)
        {
            return $"npm is not installed: {exception.Message}";
        }
        catch (OperationCanceledException)
        {
            return "npm did not install cloudevents within 4 minutes; check that its registry is reachable";
        }
    }

    private async Task<List<AuditLogRecord>> GenerateRecordsAsync()
    {
        await Platform.PushAsync(Files(("audit/cluster.yaml", Manifests.Cluster("audit"))), "Create audit");
        await WaitForReadyAsync("KafkaCluster", "audit");
        var records = await Platform.AuditLog.ReadSnapshotAsync();
        Assert.True(records.Count > 3, $"{records.Count} records");
        return records;
    }

    private static void CheckEvent(AuditLogRecord record, CloudEvent parsed)
    {
        Assert.True(parsed.IsValid);
        Assert.Equal(record.Key, parsed.Subject);
        Assert.Equal(record.Key, parsed["partitionkey"]);
        Assert.StartsWith("io.gitopskafka.", parsed.Type);
        Assert.Equal("application/json", parsed.DataContentType ?? "application/json");
        Assert.Equal(JsonValueKind.Object, ((JsonElement)parsed.Data!).ValueKind);
    }

    private async Task CheckKcatAsync(List<AuditLogRecord> records)
    {
        var kcat = (
            await ToolRun.RunAsync(
                TestDependencies.Current.Kcat!,
                ["-C", "-q", "-e", "-b", Platform.Kafka.BootstrapServers, "-t", EventTopic, "-f", "%p %o %k %S %h\\n"],
                default
            )
        ).EnsureSuccess();
        var lines = kcat.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).ToHashSet();
        Assert.All(records, record =>
            Assert.Contains(
                $"{record.Partition} {record.Offset} {record.Key} {record.Bytes.Length} "
                    + "content-type=application/cloudevents+json; charset=utf-8",
                lines
            )
        );
    }
}
