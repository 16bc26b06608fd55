using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Tests version negotiation with brokers of other Kafka releases, and controller discovery.</summary>
public sealed class BrokerCallsTests
{
    private const string Success = "00000000 00 00000000 0000 00 00";
    private const string NotController = "00000000 00 00000000 0029 00 00";

    private static readonly BrokerCalls Calls = new(
        new KafkaEndpoint("").CreateSecurity(TimeProvider.System),
        TimeSpan.FromSeconds(1)
    );
    private static readonly NewVoter Voter = new(3002, new DirectoryId(Guid.Empty), []);
    private static readonly BrokerRequest<bool> AddVoter = VoterMessage.Add("c", Voter, TimeSpan.FromSeconds(1));

    [Theory]
    [InlineData("0000 0000", 0)]
    [InlineData("0000 0001", 1)]
    [InlineData("0001 0009", 1)]
    public async Task Highest_version_that_both_sides_support_is_used(string range, short version)
    {
        await using var broker = Broker(1, range);

        await Calls.RequestAsync(broker.View, AddVoter, default);

        Assert.Equal([((short)80, version)], broker.Requests);
    }

    [Theory]
    [InlineData(
        ApiVersionsHeader + "02 0050 0002 0003 00 00000000 00",
        "add voter 3002: broker 7: the broker supports version 2 to 3 of AddRaftVoter, but GitOpsKafka "
            + "requires version 0 to 1"
    )]
    [InlineData(
        ApiVersionsHeader + "01 00000000 00",
        "add voter 3002: broker 7: the broker does not support the request AddRaftVoter"
    )]
    [InlineData(
        "00000000 0023 00000000",
        "describe features: UnsupportedVersion: the broker is too old; upgrade it to Kafka 2.8 or later"
    )]
    public async Task Broker_without_a_common_version_is_reported_with_the_versions_it_supports(
        string versions,
        string message
    )
    {
        await using var broker = new ScriptedBroker(7, (_, _) => versions);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Calls.RequestAsync(broker.View, AddVoter, default)
        );

        Assert.Equal((message, true), (failure.Message, failure.IsRejection));
        Assert.Equal(35, failure.Code);
        Assert.Empty(broker.Requests);
    }

    [Theory]
    [InlineData("00000000 0000 ff")]
    [InlineData(null)]
    public async Task Malformed_or_missing_response_is_retriable(string? response)
    {
        await using var broker = new ScriptedBroker(7, (_, _) => response);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Calls.RequestAsync(broker.View, AddVoter, default)
        );

        Assert.False(failure.IsRejection);
        Assert.Null(failure.Code);
        Assert.StartsWith("add voter 3002: broker 7: ", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_to_any_broker_skips_unsupported_brokers_and_request_to_each_reports_them()
    {
        await using var unsupported = new ScriptedBroker(1, (_, _) => ApiVersionsHeader + "01 00000000 00");
        await using var supported = Broker(2, "0000 0000");

        Assert.True(await Calls.RequestAnyAsync([unsupported.View, supported.View], AddVoter, default));
        var results = await Calls.RequestEachAsync([unsupported.View, supported.View], AddVoter, default);

        Assert.IsType<Observed<bool>.Unknown>(results[1]);
        Assert.Equal(new Observed<bool>.Known(true), results[2]);
    }

    [Fact]
    public async Task Unreachable_broker_does_not_hide_that_the_others_lack_the_request()
    {
        await using var unsupported = new ScriptedBroker(1, (_, _) => ApiVersionsHeader + "01 00000000 00");
        await using var stopped = Broker(2, "0000 0000");
        await stopped.DisposeAsync();

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Calls.RequestAnyAsync([unsupported.View, stopped.View], AddVoter, default)
        );

        Assert.True(failure.IsRejection, failure.Message);
    }

    [Fact]
    public async Task Request_goes_to_the_new_controller_after_a_NotController_error()
    {
        await using var former = Broker(1, "0000 0001", NotController);
        await using var next = Broker(2, "0000 0001");

        Assert.True(await Controller([former.View, next.View], 1, 2).RequestAsync(AddVoter, default));

        Assert.Single(former.Requests);
        Assert.Single(next.Requests);
    }

    [Fact]
    public async Task Request_goes_to_the_new_controller_when_the_old_one_is_unreachable()
    {
        await using var former = Broker(1, "0000 0001");
        await using var next = Broker(2, "0000 0001");
        await former.DisposeAsync();

        Assert.True(await Controller([former.View, next.View], 1, 2).RequestAsync(AddVoter, default));

        Assert.Single(next.Requests);
    }

    [Fact]
    public async Task Controller_discovery_stops_after_six_attempts()
    {
        await using var broker = Broker(1, "0000 0001", NotController);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Controller([broker.View], 1).RequestAsync(AddVoter, default)
        );

        Assert.Equal(
            ("add voter 3002: broker 1: the broker is not the controller", false),
            (failure.Message, failure.IsRejection)
        );
        Assert.Equal(41, failure.Code);
        Assert.Equal(6, broker.Requests.Count);
    }

    [Fact]
    public async Task Unknown_controller_is_retriable()
    {
        await using var broker = Broker(1, "0000 0001");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            Controller([broker.View], 2).RequestAsync(AddVoter, default)
        );

        Assert.Equal(
            ("add voter 3002: the cluster has no active controller", false),
            (failure.Message, failure.IsRejection)
        );
    }

    private const string ApiVersionsHeader = "00000000 0000 ";

    private static ScriptedBroker Broker(int id, string range, string response = Success) =>
        new(id, (key, _) => key == 18 ? $"{ApiVersionsHeader} 02 0050 {range} 00 00000000 00" : response);

    /// <summary>Creates a client for a cluster whose controller changes.</summary>
    /// <param name="controllers">The controller id of each successive metadata response. The last one repeats.</param>
    private static ControllerCalls Controller(BrokerView[] brokers, params int[] controllers)
    {
        var controllerIds = new Queue<int>(controllers);
        return new ControllerCalls(Calls, _ =>
            Task.FromResult(
                new KafkaView(
                    "c",
                    controllerIds.Count > 1 ? controllerIds.Dequeue() : controllerIds.Peek(),
                    [.. brokers]
                )
            )
        );
    }
}
