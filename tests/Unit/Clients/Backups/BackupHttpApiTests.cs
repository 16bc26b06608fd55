using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Backups;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using GitOpsKafka.Tests.Unit.Clients.PortForwarding;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Backups;

public sealed class BackupHttpApiTests
{
    private static readonly ResourceKey Backup = ResourceKey.Of(KafkaBackup.KindName, "streaming", "orders");
    private static readonly Password Token = new("hunter2");
    private static readonly X509Certificate2 Certificate = TokenCertificates.Create(Token.Reveal());

    [Fact]
    public async Task Request_reaches_the_first_pod_through_port_forwarding_with_the_token()
    {
        string? authorization = null;
        await using var pod = await ApiServerFake.StartAsync(
            (_, response) =>
            {
                authorization = response.HttpContext.Request.Headers.Authorization;
                return response.WriteAsync(
                    """{"backup": {"recent": [{"sequence": 7, "time": "2027-03-01T12:00:00Z", "hash": "a"}]}, "x": 1}"""
                );
            },
            Certificate
        );
        await using var server = await ForwardingApiServer.StartAsync();
        server.AddService("orders-backup", BackupJob.ApiPort);
        server.AddPod("orders-backup-0", new Uri(pod.Address).Port);
        using var forwarder = server.CreateForwarder();
        var api = new BackupHttpApi(Options.Create(new KafkaAdminOptions()), forwarder);

        var report = await api.SyncAsync(Backup, Token, new SyncRequest { Commit = "69f74e14" }, default);

        var request = Assert.Single(pod.Requests);
        Assert.Equal(("POST", "/v1/sync", "Bearer hunter2"), (request.Method, request.Path, authorization));
        Assert.Equal("69f74e14", JsonElement.Parse(request.Body).GetProperty("commit").GetString());
        Assert.Equal(7, Assert.Single(report.Backup!.Recent).Sequence);
        Assert.Equal(["orders-backup-0:8480"], server.Forwarded);
    }

    [Theory]
    [InlineData(500, "hunter2", "responded with HTTP 500")]
    [InlineData(200, "<html>", "sent an invalid report")]
    [InlineData(200, "null", "sent an invalid report")]
    [InlineData(200, """{"backup": {"recent": null}}""", "sent an invalid report")]
    [InlineData(200, """{"backup": {"recent": [null]}}""", "sent an invalid report")]
    [InlineData(200, """{"backup": {"recent": [{"sequence": 7}]}}""", "sent an invalid report")]
    [InlineData(200, """{"fault": {}}""", "sent an invalid report")]
    public async Task Unusable_response_names_the_pod_and_is_retried(int status, string body, string problem)
    {
        await using var pod = await StartPodAsync(status, body, Certificate);

        var failure = await FailureAsync(pod);

        Assert.StartsWith($"pod orders-backup-0 {problem}", failure.Message);
        Assert.DoesNotContain("hunter2", failure.Message);
        Assert.False(failure.IsRejection);
    }

    [Fact]
    public async Task Redirect_is_not_followed()
    {
        await using var pod = await StartPodAsync(307, "", Certificate);

        Assert.Equal(307, (await FailureAsync(pod)).Code);
        Assert.Single(pod.Requests);
    }

    [Theory]
    [InlineData("another-token")]
    [InlineData(null)]
    public async Task Token_is_not_sent_to_a_pod_with_another_token_or_without_TLS(string? token)
    {
        using var certificate = token is null ? null : TokenCertificates.Create(token);
        await using var pod = await StartPodAsync(200, "{}", certificate);

        var failure = await FailureAsync(pod);

        Assert.Empty(pod.Requests);
        Assert.False(failure.IsRejection);
    }

    private static Task<ApiServerFake> StartPodAsync(int status, string body, X509Certificate2? certificate) =>
        ApiServerFake.StartAsync(
            (_, response) =>
            {
                response.StatusCode = status;
                response.Headers.Location = "/elsewhere";
                return response.WriteAsync(body);
            },
            certificate
        );

    private static async Task<ServerApiException> FailureAsync(ApiServerFake pod)
    {
        var options = new KafkaAdminOptions { Bootstrap = { [Backup.ToString()] = pod.Address } };
        var api = new BackupHttpApi(Options.Create(options));
        return await Assert.ThrowsAsync<ServerApiException>(() => api.SyncAsync(Backup, Token, new(), default));
    }
}
