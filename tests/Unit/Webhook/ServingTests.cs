using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Tests.Unit.Webhook;

[Collection(ProcessTelemetryCollection.Name)]
public sealed class ServingTests
{
    [Fact]
    public async Task Reviews_are_served_only_over_tls()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();

        var (status, text, isClosing) = await server.PostAsync(client, Reviews.Create(Reviews.Orders));

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains("\"allowed\":true", text);
        Assert.False(isClosing);
        using var content = new StringContent(Reviews.Create(Reviews.Orders));
        using var plain = await client.PostAsync(new Uri(server.Http, "/validate"), content);
        Assert.Equal(HttpStatusCode.NotFound, plain.StatusCode);
    }

    /// <summary>In an IPv6-only Kubernetes cluster, probes cannot reach an IPv4 listener.</summary>
    [Fact]
    public async Task Server_listens_on_all_addresses_including_IPv6_by_default()
    {
        await using var server = await WebhookServer.StartAsync("--listen", "0.0.0.0:0");

        var anyAddress = Socket.OSSupportsIPv6 ? "[::]" : "0.0.0.0";
        Assert.Equal((anyAddress, anyAddress), (server.Https.Host, server.Http.Host));
    }

    [Fact]
    public async Task Reviews_are_counted_in_the_Prometheus_metrics()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        await server.PostAsync(client, Reviews.Create(Reviews.Orders));

        var metrics = PrometheusText.Parse(await client.GetStringAsync(new Uri(server.Http, "/metrics")));

        var requests = Assert.Single(metrics.Families["gitopskafka_webhook_requests_total"].Samples);
        Assert.Equal(
            (1, "KafkaTopic", "CREATE"),
            (requests.Value, requests.Labels["kind"], requests.Labels["operation"])
        );
        var duration = metrics.Families["gitopskafka_webhook_duration_seconds"];
        Assert.Equal(("histogram", "0.005"), (duration.Type, duration.Samples[0].Labels["le"]));
    }

    [Fact]
    public async Task Certificate_expiry_metric_is_exported_before_the_first_review()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();

        var metrics = PrometheusText.Parse(await client.GetStringAsync(new Uri(server.Http, "/metrics")));

        Assert.Contains("gitopskafka_webhook_certificate_expiry_seconds", metrics.Families.Keys);
    }

    [Fact]
    public async Task Unsupported_content_type_and_malformed_body_are_rejected()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();

        Assert.Equal(HttpStatusCode.UnsupportedMediaType, (await server.PostAsync(client, "{}", "text/plain")).Status);
        Assert.Equal(
            (HttpStatusCode.BadRequest, "malformed AdmissionReview: invalid JSON at line 1, byte 2", false),
            await server.PostAsync(client, "{")
        );
    }

    [Fact]
    public async Task Large_review_is_validated_and_oversized_review_is_denied_with_its_uid()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        var large = Reviews.Orders.Replace("604800000", new string('7', 3 << 20));

        Assert.Contains("[KT-17]", (await server.PostAsync(client, Reviews.Update(Reviews.Orders, large))).Text);
        var (status, text, isClosing) = await server.PostAsync(
            client,
            Reviews.Create(Reviews.Orders.Replace("604800000", new string('7', 8 << 20)))
        );
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains(Reviews.Uid, text);
        Assert.Contains("larger than 7 MiB", text);
        Assert.True(isClosing);
    }

    /// <summary>To limit memory use, the server reads only a few large reviews concurrently.</summary>
    [Fact]
    public async Task Slow_large_review_does_not_block_a_normal_review()
    {
        await using var server = await WebhookServer.StartAsync("--maximum-concurrency", "1");
        await using var slow = await BeginRequestAsync(server, 2_000_000);
        using var client = server.Client();

        Assert.Equal(HttpStatusCode.OK, (await server.PostAsync(client, Reviews.Create(Reviews.Orders))).Status);
    }

    /// <summary>The server processes one review and queues two, so it rejects the fourth.</summary>
    [Fact]
    public async Task Review_is_rejected_and_counted_when_the_queue_is_full()
    {
        await using var server = await WebhookServer.StartAsync("--maximum-concurrency", "1");
        using var client = server.Client();
        var reviews = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => BeginRequestAsync(server, 2)));
        var responses = reviews.Select(ReadStatusCodeAsync).ToList();

        Assert.Equal("503", await await Task.WhenAny(responses));
        foreach (var review in reviews)
            await review.WriteAsync("}"u8.ToArray());
        Assert.Equal(["400", "400", "400", "503"], (await Task.WhenAll(responses)).Order(StringComparer.Ordinal));

        var metrics = PrometheusText.Parse(await client.GetStringAsync(new Uri(server.Http, "/metrics")));
        Assert.Equal(1, Assert.Single(metrics.Families["gitopskafka_webhook_overloaded_total"].Samples).Value);
        foreach (var review in reviews)
            await review.DisposeAsync();
    }

    [Fact]
    public async Task Renewed_certificate_is_served_without_a_restart()
    {
        await using var server = await WebhookServer.StartAsync();
        var reloader = server.Services.GetServices<IHostedService>().OfType<CertificateReloader>().Single();

        var first = server.Files.Thumbprint;
        server.Files.Renew(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(30));
        reloader.Reload();
        using var client = server.Client();
        await server.PostAsync(client, Reviews.Create(Reviews.Orders));

        Assert.Equal(server.Files.Thumbprint, server.Thumbprint);
        Assert.NotEqual(first, server.Thumbprint);
    }

    [Fact]
    public async Task New_chain_for_the_same_certificate_is_served()
    {
        await using var server = await WebhookServer.StartAsync();
        var serving = server.Services.GetRequiredService<ServingCertificate>();
        var before = serving.Current!;
        var (leaf, key) = (
            await File.ReadAllTextAsync(server.Files.Certificate),
            await File.ReadAllTextAsync(server.Files.Key)
        );
        server.Files.Renew(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(30));

        await File.WriteAllTextAsync(
            server.Files.Certificate,
            $"{leaf}\n{await File.ReadAllTextAsync(server.Files.Certificate)}"
        );
        await File.WriteAllTextAsync(server.Files.Key, key);
        server.Services.GetServices<IHostedService>().OfType<CertificateReloader>().Single().Reload();

        Assert.NotSame(before.Context, serving.Current!.Context);
        Assert.Equal(before.Certificate.Thumbprint, serving.Current.Certificate.Thumbprint);
    }

    [Fact]
    public async Task Unchanged_files_are_not_parsed_again_until_the_certificate_expires()
    {
        await using var server = await WebhookServer.StartAsync();
        var current = server.Services.GetRequiredService<ServingCertificate>().Current!;

        Assert.Same(
            current,
            CertificateFileReader.Read(
                server.Files.Certificate,
                server.Files.Key,
                current.NotAfter.AddSeconds(-1),
                current
            )
        );
        Assert.Throws<InvalidDataException>(() =>
            CertificateFileReader.Read(server.Files.Certificate, server.Files.Key, current.NotAfter, current)
        );
    }

    [Fact]
    public async Task Old_certificate_stays_in_use_if_the_new_files_are_invalid()
    {
        await using var server = await WebhookServer.StartAsync();
        var serving = server.Services.GetRequiredService<ServingCertificate>();
        var before = serving.Current;

        await File.WriteAllTextAsync(server.Files.Key, "no key");
        server.Services.GetServices<IHostedService>().OfType<CertificateReloader>().Single().Reload();

        Assert.Same(before, serving.Current);
    }

    [Fact]
    public async Task Expired_certificate_makes_the_server_unready()
    {
        await using var server = await WebhookServer.StartAsync("--certificate-interval", "01:00:00");
        using var client = server.Client();

        Assert.Equal("ok", await client.GetStringAsync(new Uri(server.Http, "/readyz")));
        server.Time.Advance(TimeSpan.FromDays(91));
        using var ready = await client.GetAsync(new Uri(server.Http, "/readyz"));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, ready.StatusCode);
        Assert.Equal("ok", await client.GetStringAsync(new Uri(server.Http, "/healthz")));
    }

    [Fact]
    public async Task Server_is_ready_once_its_rules_are_compiled()
    {
        using var compiled = new ManualResetEventSlim();
        await using var server = await WebhookServer.StartAsync(new GatedEventPublisher(), compiled.Wait);
        using var client = server.Client();

        using var ready = await client.GetAsync(new Uri(server.Http, "/readyz"));
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "warm-up: the rules are not compiled yet"),
            (ready.StatusCode, await ready.Content.ReadAsStringAsync())
        );

        compiled.Set();
        await server.Services.GetRequiredService<WarmUp>().ExecuteTask!;
        Assert.Equal("ok", await client.GetStringAsync(new Uri(server.Http, "/readyz")));
    }

    [Fact]
    public async Task Server_keeps_serving_during_the_grace_period_and_closes_connections()
    {
        await using var server = await WebhookServer.StartAsync("--grace-period", "00:00:15");
        using var client = server.Client();

        var stopping = server.StopAsync();
        using var ready = await client.GetAsync(new Uri(server.Http, "/readyz"));
        var (status, _, isClosing) = await server.PostAsync(client, Reviews.Create(Reviews.Orders));

        Assert.Equal(HttpStatusCode.ServiceUnavailable, ready.StatusCode);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.True(isClosing);
        Assert.False(stopping.IsCompleted);
        server.Time.Advance(TimeSpan.FromSeconds(15));
        await stopping;
    }

    [Fact]
    public async Task Admission_decisions_except_dry_runs_are_flushed_to_the_audit_log_on_shutdown()
    {
        var auditLog = new GatedEventPublisher();
        await using var server = await WebhookServer.StartAsync(auditLog, "--grace-period", "00:00:00");
        using var client = server.Client();
        var entry = await server.GetAuditEntryAsync();
        var path = entry.GetProperty("clientConfig").GetProperty("service").GetProperty("path").GetString()!;
        var review = Reviews.Create(Reviews.Orders);
        await server.PostAsync(client, review, path: path);
        var denied = await server.PostAsync(client, Reviews.Create(Reviews.Orders.Replace(":12", ":0")), path: path);
        await server.PostAsync(client, review.Replace("\"dryRun\":false", "\"dryRun\":true"), path: path);

        await server.StopAsync();

        Assert.Equal("Ignore", entry.GetProperty("failurePolicy").GetString());
        Assert.Contains("\"allowed\":true", denied.Text, StringComparison.Ordinal);
        Assert.Equal(
            [
                "io.gitopskafka.admission.allowed.v1 KafkaTopic/streaming/orders CREATE ada system:authenticated ",
                "io.gitopskafka.admission.denied.v1 KafkaTopic/streaming/orders CREATE ada system:authenticated KT-07",
            ],
            auditLog
                .Events.Cast<PlatformEvent.AdmissionReviewed>()
                .Select(decision =>
                    $"{decision.EventType} {decision.Resource} {decision.Operation} {decision.User} "
                    + $"{string.Join(',', decision.Groups)} {string.Join(',', decision.RuleIds)}"
                )
        );
    }

    [Theory]
    [InlineData("/validate", HttpStatusCode.OK)]
    [InlineData("/default", HttpStatusCode.OK)]
    [InlineData("/audit/", HttpStatusCode.NotFound)]
    [InlineData("/audit/0000000000000000000000000000000000000000000000000000000000000000", HttpStatusCode.Forbidden)]
    public async Task Review_without_the_token_of_the_API_server_is_no_audit_event(string path, HttpStatusCode expected)
    {
        var auditLog = new GatedEventPublisher();
        await using var server = await WebhookServer.StartAsync(auditLog, "--grace-period", "00:00:00");
        using var client = server.Client();

        var response = await server.PostAsync(client, Reviews.Create(Reviews.Orders), path: path);
        await server.StopAsync();

        Assert.Equal(expected, response.Status);
        Assert.Empty(auditLog.Events);
    }

    [Fact]
    public async Task Requests_and_violations_are_counted()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        using var recorder = new MetricRecorder(server.Services.GetRequiredService<IMeterFactory>(), instrument =>
            instrument is Counter<long> && instrument.Meter.Name == AdmissionMetrics.MeterName
        );

        await server.PostAsync(client, Reviews.Create(Reviews.Orders.Replace(":12", ":0")));

        Assert.Equal(
            [
                "gitopskafka.webhook.requests operation=CREATE kind=KafkaTopic allowed=False dry_run=False "
                    + "webhook=validate",
                "gitopskafka.webhook.violations rule=KT-07 severity=deny",
            ],
            recorder.Measurements.Select(count =>
                $"{count.Instrument.Name} {string.Join(' ', count.Tags.Select(tag => $"{tag.Key}={tag.Value}"))}"
            )
        );
    }

    /// <summary>Opens a connection and sends the request headers and the first byte of the body.</summary>
    private static async Task<SslStream> BeginRequestAsync(WebhookServer server, int length)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(server.Https.Host, server.Https.Port);
        var review = new SslStream(
            new NetworkStream(socket, ownsSocket: true),
            leaveInnerStreamOpen: false,
            (_, certificate, _, _) => certificate?.GetCertHashString() == server.Files.Thumbprint
        );
        await review.AuthenticateAsClientAsync("webhook");
        await review.WriteAsync(
            Encoding.ASCII.GetBytes(
                "POST /validate HTTP/1.1\r\nHost: webhook\r\nContent-Type: application/json\r\n"
                    + $"Content-Length: {length}\r\n\r\n{{"
            )
        );
        return review;
    }

    private static async Task<string> ReadStatusCodeAsync(SslStream review)
    {
        using var reader = new StreamReader(review, leaveOpen: true);
        return (await reader.ReadLineAsync())!.Split(' ')[1];
    }
}
