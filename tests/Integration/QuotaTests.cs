using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests client quotas on a real broker.</summary>
public sealed class QuotaTests
{
    private static readonly QuotaEntity Anna = new() { User = new("anna") };
    private static readonly QuotaEntity AnyClient = new() { ClientId = QuotaName.Default };
    private static readonly QuotaEntity Address = new() { Ip = new("10.0.0.9") };

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    [Trait("Category", "Soak")]
    public async Task Quotas_are_set_read_back_and_removed(string version)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka(version));
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(9));
        var quotas = new Dictionary<QuotaEntity, QuotaLimits>
        {
            [Anna] = new()
            {
                ProducerByteRate = 1_000_000,
                ConsumerByteRate = 2_000_000,
                RequestPercentage = 12.5,
            },
            [AnyClient] = new() { ControllerMutationRate = 2.5 },
            [Address] = new() { ConnectionCreationRate = 5 },
        };

        foreach (var (entity, limits) in quotas)
            await admin.SetQuotaAsync(entity, limits, default);
        await WaitForQuotasAsync(admin, quotas);

        quotas[Anna] = new() { ConsumerByteRate = 3_000_000 };
        await admin.SetQuotaAsync(Anna, quotas[Anna], default);
        await WaitForQuotasAsync(admin, quotas);

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.SetQuotaAsync(Address, new() { ConnectionCreationRate = 6, ProducerByteRate = 1 }, default)
        );
        Assert.True(rejection.IsRejection);
        Assert.Equal(ErrorCode.InvalidRequest, (ErrorCode?)rejection.Code);
        await WaitForQuotasAsync(admin, quotas);

        foreach (var entity in quotas.Keys)
            await admin.SetQuotaAsync(entity, QuotaLimits.None, default);
        await WaitForQuotasAsync(admin, []);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Mutation_quota_delays_topic_writes_and_rejects_none()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka());
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        var quotas = new Dictionary<QuotaEntity, QuotaLimits> { [AnyClient] = new() { ControllerMutationRate = 5 } };
        await admin.SetQuotaAsync(AnyClient, quotas[AnyClient], default);
        await WaitForQuotasAsync(admin, quotas);
        // The 80 partitions exceed the burst of 11 seconds that Kafka allows.
        var topics = Enumerable.Range(0, 20).Select(number => $"orders-{number}").ToList();

        await Task.WhenAll(
            topics.Select(topic =>
                RepeatWhileDelayedAsync(() =>
                    admin.CreateTopicAsync(topic, 4, 1, new Dictionary<string, string>(), default)
                )
            )
        );

        await Task.WhenAll(
            topics
                .Take(5)
                .Select(topic =>
                    RepeatWhileDelayedAsync(async () => Assert.True(await admin.DeleteTopicAsync(topic, default)))
                )
        );
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Deletion_during_a_quota_delay_fails_and_is_not_applied_later()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka());
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        var quotas = new Dictionary<QuotaEntity, QuotaLimits> { [AnyClient] = new() { ControllerMutationRate = 1 } };
        await admin.SetQuotaAsync(AnyClient, quotas[AnyClient], default);
        await WaitForQuotasAsync(admin, quotas);
        // Kafka allows a burst of 11 partitions, so the other 7 delay the client by 7 seconds.
        await admin.CreateTopicAsync("orders", 18, 1, new Dictionary<string, string>(), default);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => admin.DeleteTopicAsync("orders", default));
        await Task.Delay(TimeSpan.FromSeconds(9));

        Assert.Equal(("MutationQuotaExceeded", false), (failure.Reason, failure.IsRejection));
        Assert.True(await admin.DeleteTopicAsync("orders", default));
    }

    private static Task RepeatWhileDelayedAsync(Func<Task> write) =>
        Eventually.TrueAsync(
            async () =>
            {
                try
                {
                    await write();
                    return true;
                }
                catch (ServerApiException delay) when (delay.Reason == ServerApiException.QuotaReason)
                {
                    return false;
                }
            },
            "the quota to allow the write",
            TimeSpan.FromMinutes(1)
        );

    private static Task WaitForQuotasAsync(KafkaAdmin admin, Dictionary<QuotaEntity, QuotaLimits> quotas) =>
        Eventually.TrueAsync(
            async () => (await admin.DescribeQuotasAsync(default)).ToHashSet().SetEquals(quotas),
            "the broker to report the quotas"
        );
}
