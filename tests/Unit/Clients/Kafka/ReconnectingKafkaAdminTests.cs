using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class ReconnectingKafkaAdminTests : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private readonly FakeTimeProvider _time = new();
    private readonly List<DisposableAdminFake> _clients = [];
    private readonly ReconnectingKafkaAdmin _admin;
    private KafkaCredentials? _credentials = IssueCredentials();
    private int _resolveCount;

    public ReconnectingKafkaAdminTests() =>
        _admin = new ReconnectingKafkaAdmin(_ => Task.FromResult(ResolveEndpoint()), Connect, Interval, _time);

    public void Dispose() => _admin.Dispose();

    [Fact]
    public async Task Client_is_reused_while_the_certificate_is_unchanged()
    {
        await CallAsync();
        await CallAsync();
        _time.Advance(Interval);
        await CallAsync();

        Assert.Equal(3, Assert.Single(_clients).Calls);
        Assert.Equal(2, _resolveCount);
    }

    [Fact]
    public async Task New_certificate_replaces_the_client_and_disposes_of_the_old_one()
    {
        await CallAsync();
        _credentials = IssueCredentials();
        await CallAsync();
        Assert.Single(_clients);

        _time.Advance(Interval);
        await CallAsync();

        Assert.Equal([(2, true), (1, false)], _clients.Select(client => (client.Calls, client.IsDisposed)));
        Assert.Equal(_credentials, _clients[1].Credentials);
    }

    [Fact]
    public async Task Call_in_progress_finishes_on_its_original_client()
    {
        await CallAsync();
        _clients[0].Gate = new TaskCompletionSource();
        var pendingCall = _admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?>(), default);
        _credentials = IssueCredentials();
        _time.Advance(Interval);
        await CallAsync();

        Assert.Equal([false, false], _clients.Select(client => client.IsDisposed));
        _clients[0].Gate!.SetResult();
        await pendingCall;

        Assert.Equal([true, false], _clients.Select(client => client.IsDisposed));
    }

    [Fact]
    public async Task Failure_makes_the_next_call_reload_the_certificate_immediately()
    {
        await CallAsync();
        _clients[0].Failure = new ServerApiException(isRejection: false, "no broker answered");
        await Assert.ThrowsAsync<ServerApiException>(CallAsync);
        _credentials = IssueCredentials();

        await CallAsync();

        Assert.Equal([true, false], _clients.Select(client => client.IsDisposed));
    }

    [Fact]
    public async Task Client_that_times_out_is_replaced()
    {
        await CallAsync();
        _clients[0].Failure = new ServerApiException(
            isRejection: false,
            "the operation has timed out",
            new TimeoutException()
        );
        await Assert.ThrowsAsync<ServerApiException>(CallAsync);

        await CallAsync();

        Assert.Equal([true, false], _clients.Select(client => client.IsDisposed));
    }

    [Fact]
    public async Task Rejection_does_not_reload_the_certificate()
    {
        await CallAsync();
        _clients[0].Failure = new ServerApiException(isRejection: true, "invalid setting");

        await Assert.ThrowsAsync<ServerApiException>(CallAsync);
        await Assert.ThrowsAsync<ServerApiException>(CallAsync);

        Assert.Equal(1, _resolveCount);
    }

    [Fact]
    public async Task Endpoint_without_TLS_is_resolved_again_only_after_a_failure()
    {
        _credentials = null;
        await CallAsync();
        _time.Advance(10 * Interval);
        await CallAsync();
        Assert.Equal(1, _resolveCount);

        _clients[0].Failure = new ServerApiException(isRejection: false, "no broker answered");
        await Assert.ThrowsAsync<ServerApiException>(CallAsync);
        _credentials = IssueCredentials();
        await CallAsync();

        Assert.Equal([null, _credentials], _clients.Select(client => client.Credentials));
    }

    /// <summary>The cluster of an idle client may have been deleted.</summary>
    [Fact]
    public async Task Idle_client_is_disposed_of_and_recreated_by_the_next_call()
    {
        await CallAsync();
        _time.Advance(Interval);
        _admin.ReleaseIfIdle(2 * Interval);
        Assert.False(_clients[0].IsDisposed);

        _time.Advance(Interval);
        _admin.ReleaseIfIdle(2 * Interval);
        Assert.True(_clients[0].IsDisposed);

        await CallAsync();
        Assert.Equal([true, false], _clients.Select(client => client.IsDisposed));
    }

    [Fact]
    public async Task Missing_certificate_is_looked_up_again_on_every_call()
    {
        var (credentials, isAvailable) = (_credentials, false);
        using var admin = new ReconnectingKafkaAdmin(
            _ =>
                isAvailable
                    ? Task.FromResult(new KafkaEndpoint("kafka:9091", credentials))
                    : throw new ServerApiException(isRejection: false, "does not contain a client certificate yet"),
            Connect,
            Interval,
            _time
        );
        await Assert.ThrowsAsync<ServerApiException>(() =>
            admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?>(), default)
        );
        isAvailable = true;

        await admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?>(), default);

        Assert.Equal(1, Assert.Single(_clients).Calls);
    }

    [Fact]
    public async Task Unreadable_certificate_is_a_retriable_admin_error()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var admin = new KafkaAdmin(
            $"{listener.LocalEndpoint}",
            TimeSpan.FromSeconds(30),
            IssueCredentials() with
            {
                TrustPem = "-----BEGIN CERTIFICATE-----\nbm9uZQ==\n-----END CERTIFICATE-----",
            }
        );

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => admin.DeleteTopicAsync("orders", default));

        Assert.Contains("cannot load the TLS certificates", failure.Message, StringComparison.Ordinal);
        Assert.False(failure.IsRejection);
    }

    private static KafkaCredentials IssueCredentials()
    {
        var now = new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
        var ca = CertificateAuthority.Create("orders cluster CA v1", TimeSpan.FromDays(100), now);
        return new KafkaCredentials(
            ca.CertificatesPem,
            CertificateIssuer.ForClient(ca, null, "gitopskafka-operator", TimeSpan.FromDays(10), now)
        );
    }

    private Task CallAsync() => _admin.AlterBrokerConfigAsync(null, new Dictionary<string, string?>(), default);

    private KafkaEndpoint ResolveEndpoint()
    {
        _resolveCount++;
        return new KafkaEndpoint("kafka:9091", _credentials);
    }

    private DisposableAdminFake Connect(KafkaEndpoint endpoint)
    {
        _clients.Add(new DisposableAdminFake(endpoint.Credentials));
        return _clients[^1];
    }
}
