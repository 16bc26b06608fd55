using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Configuration;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class SettingValidationStepTests
{
    private static readonly ServerApiException Invalid = new(isRejection: true, "the value is too large") { Code = 40 };
    private static readonly ServerApiException Unauthorized = new(isRejection: true, "not authorized") { Code = 31 };
    private static readonly ServerApiException Unavailable = new(isRejection: false, "timed out");

    private readonly RollingRestartFixture _fixture = new();

    [Fact]
    public void Rejected_value_fails_the_change_before_it_is_written() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            var writes = new List<string>();
            var api = new InterceptingKubernetesApi(_fixture.Platform.Api, null, writes.Add);

            var failure = OutcomeAssert.Rejected(
                "RefusedByKafka",
                await _fixture.ApplyAsync(Cluster(2000, "better"), api, Failing(validate: Invalid))
            );

            Assert.StartsWith(
                "Kafka rejected log.cleaner.backoff.ms 1000 → 2000 (the value is too large).",
                failure.Message,
                StringComparison.Ordinal
            );
            Assert.Empty(writes);
            var live = await _fixture.Platform.Api.GetAsync(Cluster(2000).Manifest.Key, default);
            var rejected = Assert.Single(live!.Status.Read<string[]>(SettingFiles.RejectedField)!);
            Assert.Equal("log.cleaner.backoff.ms=2000", rejected);
            Assert.Contains("log.cleaner.backoff.ms=1000", await DataAsync(), StringComparison.Ordinal);
            var reverted = Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(Cluster(1000)));
            Assert.Empty(reverted.Effects);
        });

    [Fact]
    public void Rejected_value_is_not_written_during_a_later_outage() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            OutcomeAssert.Rejected("RefusedByKafka", await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(Invalid)));

            var failure = OutcomeAssert.Rejected(
                "RefusedByKafka",
                await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(Unavailable))
            );

            Assert.Contains("log.cleaner.backoff.ms=2000 earlier", failure.Message, StringComparison.Ordinal);
            Assert.Contains("log.cleaner.backoff.ms=1000", await DataAsync(), StringComparison.Ordinal);
            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(Cluster(3000), kafka: Failing(Unavailable)));
        });

    [Fact]
    public void Rejected_value_is_applied_once_Kafka_accepts_it() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            OutcomeAssert.Rejected("RefusedByKafka", await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(Invalid)));

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(Cluster(2000)));

            var live = await _fixture.Platform.Api.GetAsync(Cluster(2000).Manifest.Key, default);
            Assert.Null(live!.Status.Field(SettingFiles.RejectedField));
        });

    [Fact]
    public void Value_that_Kafka_rejects_after_the_write_is_reverted() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            var before = await DataAsync();

            OutcomeAssert.Rejected(
                "RefusedByKafka",
                await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(validate: Unavailable, alter: Invalid))
            );

            Assert.Equal(before, await DataAsync());
        });

    [Fact]
    public void Rejected_setting_that_was_not_set_before_is_removed() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good", config: "{}"));
            var before = await DataAsync();

            OutcomeAssert.Rejected(
                "RefusedByKafka",
                await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(alter: Invalid))
            );

            Assert.Equal(before, await DataAsync());
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Change_is_applied_when_Kafka_cannot_validate_it(bool isDenied) =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            var start = _fixture.Platform.Clock.Elapsed;

            var outcome = await _fixture.ApplyAsync(
                Cluster(2000),
                kafka: Failing(isDenied ? Unauthorized : Unavailable)
            );

            Assert.IsType<Outcome.Applied>(outcome);
            Assert.InRange(
                _fixture.Platform.Clock.Elapsed - start,
                SettingValidationStep.Timeout,
                SettingValidationStep.Timeout * 1.5
            );
            Assert.Contains("log.cleaner.backoff.ms=2000", await DataAsync(), StringComparison.Ordinal);
            Assert.Contains(_fixture.StatusMessages, line =>
                line.Contains("Kafka to validate", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void Commit_repairs_a_cluster_that_is_down() =>
        _fixture.Platform.Run(async () =>
        {
            Assert.IsType<Outcome.Failed>(await _fixture.ApplyAsync(Cluster(1000, "broken")));

            var outcome = await _fixture.ApplyAsync(Cluster(2000), kafka: Failing(validate: Invalid));

            Assert.IsType<Outcome.Applied>(outcome);
            Assert.Equal("2000", _fixture.Platform.OrdersCluster.SettingsOf(0)["log.cleaner.backoff.ms"].Static);
            Assert.DoesNotContain(_fixture.StatusMessages, line =>
                line.Contains("Kafka to validate", StringComparison.Ordinal)
            );
        });

    [Fact]
    public void Change_without_dynamic_settings_is_not_validated() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(Cluster(1000));
            var config = """{"log.cleaner.backoff.ms": 1000, "queued.max.requests": 800}""";

            var outcome = await _fixture.ApplyAsync(
                RollingRestartFixture.Cluster("good", config: config),
                kafka: Failing(Invalid)
            );

            Assert.IsType<Outcome.Applied>(outcome);
        });

    /// <summary>Kafka 3.9 would reject the setting, because it is dynamic only from Kafka 4.0 on.</summary>
    [Fact]
    public void Upgrade_does_not_send_old_brokers_a_setting_that_is_read_only_for_them() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good", "3.9.2", "{}"));
            var upgraded = RollingRestartFixture.Cluster("better", "4.2.1", """{"remote.log.reader.threads": 12}""");

            var outcome = await _fixture.ApplyAsync(upgraded, kafka: Failing(Invalid, Invalid));

            Assert.IsType<Outcome.Applied>(outcome);
            Assert.Equal("12", _fixture.Platform.OrdersCluster.SettingsOf(0)["remote.log.reader.threads"].Static);
        });

    private static DesiredResource Cluster(int backoff, string image = "good") =>
        RollingRestartFixture.Cluster(image, config: $$"""{"log.cleaner.backoff.ms": {{backoff}} }""");

    private async Task<KubeObject> ConfigMapAsync() =>
        (
            await _fixture.Platform.Api.GetAsync(
                new(ResourceType.ConfigMaps, "streaming", "orders-brokers-config"),
                default
            )
        )!;

    private async Task<string> DataAsync()
    {
        var data = (await ConfigMapAsync()).At("data")!.Value;
        return string.Concat(data.EnumerateObject().Select(file => $"{file.Name}: {file.Value}").Order());
    }

    /// <summary>Returns a Kafka that fails requests to validate or to alter the configuration.</summary>
    private FailingKafka Failing(ServerApiException? validate = null, ServerApiException? alter = null) =>
        new(_fixture.Platform.Kafka, call => call.Operation switch
            {
                nameof(IKafkaAdmin.ValidateBrokerConfigAsync) => validate,
                "alter-settings" => alter,
                _ => null,
            });
}
