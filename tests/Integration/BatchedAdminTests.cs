using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.Integration.Users;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests concurrent admin calls, which share requests and connections, against a real broker.</summary>
public sealed class BatchedAdminTests
{
    private const int Count = 12;

    /// <summary>The first call is sent alone, so the invalid call is a later one.</summary>
    private const int Invalid = 7;

    /// <summary>One test has all the steps, because starting the broker takes most of the time.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Invalid_call_fails_alone_and_the_client_survives_a_broker_restart()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default, settings: AclTestBroker.AuthorizerConfig);
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        await WriteTopicsAsync(admin);
        await WriteUsersAsync(admin);

        await broker.KillAsync();
        await broker.StartAsync(default);

        // The first call is a write, which the pool does not repeat.
        Assert.True(await admin.RemovePasswordAsync(User(0), default));
        var deleted = await ForAllAsync(index => admin.DeleteTopicAsync(Topic(index), default));
        Assert.Equal(Enumerable.Range(0, Count).Select(index => index != Invalid), deleted);
        await Task.WhenAll(
            Enumerable.Range(0, Count).Select(index => admin.RemoveAclsAsync(User(index), [Acl(Topic(index))], default))
        );
        await Eventually.TrueAsync(
            async () => (await admin.DescribeUsersAsync(null, default)).Values.All(user => user.Acls.IsEmpty),
            "the ACLs to be removed"
        );
    }

    private static async Task WriteTopicsAsync(KafkaAdmin admin)
    {
        await AssertOnlyInvalidFailsAsync(index =>
            admin.CreateTopicAsync(
                Topic(index),
                1,
                1,
                new Dictionary<string, string> { ["retention.ms"] = index == Invalid ? "long" : "1000" },
                default
            )
        );
        // A creation ends only when the broker lists the topic, so this read needs no retry.
        Assert.Equal(Count - 1, (await admin.DescribeTopicsAsync(null, default)).Count);
        await AssertOnlyInvalidFailsAsync(index =>
            admin.AlterTopicConfigAsync(
                Topic(index),
                new Dictionary<string, string?> { ["retention.ms"] = index == Invalid ? "long" : $"{2000 + index}" },
                default
            )
        );
        await AssertOnlyInvalidFailsAsync(index => admin.IncreasePartitionsAsync(Topic(index), 2, default));
        await Eventually.TrueAsync(
            async () => Array.TrueForAll(await ForAllAsync(HasExpectedStateAsync), matches => matches),
            "each caller to read its own topic"
        );

        async Task<bool> HasExpectedStateAsync(int index)
        {
            var topics = await admin.DescribeTopicsAsync([Topic(index)], default);
            if (index == Invalid)
                return topics.IsEmpty;
            return topics.Count == 1
                && topics[Topic(index)] is { Partitions.Length: 2 } topic
                && topic.Config["retention.ms"] == $"{2000 + index}";
        }
    }

    private static async Task WriteUsersAsync(KafkaAdmin admin)
    {
        await AssertOnlyInvalidFailsAsync(index =>
            admin.SetPasswordAsync(User(index), new Password("pencil"), index == Invalid ? 100 : 4096 + index, default)
        );
        await AssertOnlyInvalidFailsAsync(index =>
            admin.AddAclsAsync(User(index), [Acl(index == Invalid ? "" : Topic(index))], default)
        );
        await AssertOnlyInvalidFailsAsync(index =>
            admin.SetQuotaAsync(
                new QuotaEntity { User = new(User(index)) },
                new QuotaLimits { ProducerByteRate = index == Invalid ? -1 : 1000 + index },
                default
            )
        );
        await Eventually.TrueAsync(
            async () => Array.TrueForAll(await ForAllAsync(HasExpectedStateAsync), matches => matches),
            "each caller to read its own user"
        );

        async Task<bool> HasExpectedStateAsync(int index)
        {
            var users = await admin.DescribeUsersAsync(User(index), default);
            if (index == Invalid)
                return users.IsEmpty;
            return users.Count == 1
                && users[User(index)] is { } user
                && user.Iterations == 4096 + index
                && user.Quotas.ProducerByteRate == 1000 + index
                && user.Acls.SetEquals([Acl(Topic(index))]);
        }
    }

    private static async Task AssertOnlyInvalidFailsAsync(Func<int, Task> call)
    {
        var failures = await ForAllAsync<Exception?>(index => Record.ExceptionAsync(() => call(index)));

        Assert.All(failures.Where((_, index) => index != Invalid), failure => Assert.Null(failure));
        var rejection = Assert.IsType<ServerApiException>(failures[Invalid]);
        Assert.Contains($"-{Invalid}", rejection.Message, StringComparison.Ordinal);
    }

    private static Task<T[]> ForAllAsync<T>(Func<int, Task<T>> call) =>
        Task.WhenAll(Enumerable.Range(0, Count).Select(call));

    private static string Topic(int index) => $"orders-{index}";

    private static string User(int index) => $"checkout-{index}";

    private static AclBinding Acl(string topic) =>
        new(
            new AclResource { Type = AclResourceType.Topic, Name = topic },
            AclOperation.Read,
            AclPermission.Allow,
            "*"
        );
}
