using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class ServingTests
{
    [Fact]
    public async Task Reviews_are_answered_over_tls_only()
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

    /// <summary>Probes of a Kubernetes cluster with IPv6 alone reach nothing else.</summary>
    [Fact]
    public async Task Every_address_is_listened_on_by_default_also_those_of_IPv6()
    {
        await using var server = await WebhookServer.StartAsync("--listen", "0.0.0.0:0");

        var every = Socket.OSSupportsIPv6 ? "[::]" : "0.0.0.0";
        Assert.Equal((every, every), (server.Https.Host, server.Http.Host));
    }

    [Fact]
    public async Task Reviews_are_counted_for_Prometheus()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        await server.PostAsync(client, Reviews.Create(Reviews.Orders));

        var metrics = PrometheusText.Parse(await client.GetStringAsync(new Uri(server.Http, "/metrics")));

        var requests = Assert.Single(metrics.Families["gitopskafka_webhook_requests_total"].Samples);
        Assert.Equal((1, "KafkaTopic", "CREATE"), (requests.Value, requests.Labels["kind"], requests.Labels["operation"]));
        var duration = metrics.Families["gitopskafka_webhook_duration_seconds"];
        Assert.Equal(("histogram", "0.005"), (duration.Type, duration.Samples[0].Labels["le"]));
    }

    [Fact]
    public async Task Expiry_of_the_certificate_is_told_before_the_first_review()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();

        var metrics = PrometheusText.Parse(await client.GetStringAsync(new Uri(server.Http, "/metrics")));

        Assert.Contains("gitopskafka_webhook_certificate_expiry_seconds", metrics.Families.Keys);
    }

    [Fact]
    public async Task Other_content_types_and_malformed_bodies_are_refused_in_one_line()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();

        Assert.Equal(HttpStatusCode.UnsupportedMediaType, (await server.PostAsync(client, "{}", "text/plain")).Status);
        Assert.Equal((HttpStatusCode.BadRequest, "malformed AdmissionReview: no JSON at line 1, byte 2", false), await server.PostAsync(client, "{"));
    }

    [Fact]
    public async Task Bodies_of_six_mebibytes_are_judged_and_larger_ones_refused_with_their_uid()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        var large = Reviews.Orders.Replace("604800000", new string('7', 3 << 20));

        Assert.Contains("[KT-17]", (await server.PostAsync(client, Reviews.Update(Reviews.Orders, large))).Text);
        var (status, text, isClosing) = await server.PostAsync(client, Reviews.Create(Reviews.Orders.Replace("604800000", new string('7', 8 << 20))));
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains(Reviews.Uid, text);
        Assert.Contains("larger than 7 MiB", text);
        Assert.True(isClosing);
    }

    /// <summary>Few large reviews are read at once, for the memory that they take.</summary>
    [Fact]
    public async Task Large_review_that_comes_slowly_holds_up_no_usual_one()
    {
        await using var server = await WebhookServer.StartAsync("--maximum-concurrency", "1");
        await using var slow = await BeginAsync(server, 2_000_000);
        using var client = server.Client();

        Assert.Equal(HttpStatusCode.OK, (await server.PostAsync(client, Reviews.Create(Reviews.Orders))).Status);
    }

    /// <summary>One is judged and two wait.</summary>
    [Fact]
    public async Task Review_that_finds_too_many_before_it_is_turned_away_and_counted()
    {
        await using var server = await WebhookServer.StartAsync("--maximum-concurrency", "1");
        using var client = server.Client();
        var reviews = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => BeginAsync(server, 2)));
        var answers = reviews.Select(StatusAsync).ToList();

        Assert.Equal("503", await await Task.WhenAny(answers));
        foreach (var review in reviews)
            await review.WriteAsync("}"u8.ToArray());
        Assert.Equal(["400", "400", "400", "503"], (await Task.WhenAll(answers)).Order(StringComparer.Ordinal));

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
    public async Task New_chain_of_the_same_certificate_is_taken_into_use()
    {
        await using var server = await WebhookServer.StartAsync();
        var serving = server.Services.GetRequiredService<ServingCertificate>();
        var before = serving.Current!;
        var (leaf, key) = (await File.ReadAllTextAsync(server.Files.Certificate), await File.ReadAllTextAsync(server.Files.Key));
        server.Files.Renew(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(30));

        await File.WriteAllTextAsync(server.Files.Certificate, $"{leaf}\n{await File.ReadAllTextAsync(server.Files.Certificate)}");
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

        Assert.Same(current, CertificateFiles.Read(server.Files.Certificate, server.Files.Key, current.NotAfter.AddSeconds(-1), current));
        Assert.IsType<CertificateReading.Unusable>(CertificateFiles.Read(server.Files.Certificate, server.Files.Key, current.NotAfter, current));
    }

    [Fact]
    public async Task Unusable_new_certificate_leaves_the_old_one_in_use()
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
        await using var server = await WebhookServer.StartAsync(new KeptTrail(), compiled.Wait);
        using var client = server.Client();

        using var ready = await client.GetAsync(new Uri(server.Http, "/readyz"));
        Assert.Equal((HttpStatusCode.ServiceUnavailable, "the rules are not compiled yet"), (ready.StatusCode, await ready.Content.ReadAsStringAsync()));

        compiled.Set();
        await server.Services.GetRequiredService<WarmUp>().ExecuteTask!;
        Assert.Equal("ok", await client.GetStringAsync(new Uri(server.Http, "/readyz")));
    }

    [Fact]
    public async Task Stopping_server_goes_on_serving_and_asks_for_new_connections()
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
    public async Task Verdicts_are_on_the_trail_when_the_process_has_ended_but_for_dry_runs()
    {
        var trail = new KeptTrail();
        await using var server = await WebhookServer.StartAsync(trail, "--grace-period", "00:00:00");
        using var client = server.Client();
        await server.PostAsync(client, Reviews.Create(Reviews.Orders));
        await server.PostAsync(client, Reviews.Create(Reviews.Orders.Replace(":12", ":0")));
        await server.PostAsync(client, Reviews.Create(Reviews.Orders).Replace("\"dryRun\":false", "\"dryRun\":true"));

        await server.StopAsync();

        Assert.Equal(
            ["io.gitopskafka.admission.allowed.v1 KafkaTopic/streaming/orders CREATE ada system:authenticated ", "io.gitopskafka.admission.denied.v1 KafkaTopic/streaming/orders CREATE ada system:authenticated KT-07"],
            trail.Events.Cast<PlatformEvent.AdmissionJudged>().Select(judged => $"{judged.EventType} {judged.Resource} {judged.Operation} {judged.User} {string.Join(',', judged.Groups)} {string.Join(',', judged.RuleIds)}"));
    }

    [Fact]
    public async Task Requests_and_violations_are_counted()
    {
        await using var server = await WebhookServer.StartAsync();
        using var client = server.Client();
        var counted = new List<string>();
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, self) =>
            {
                if (instrument.Meter.Name == AdmissionMetrics.MeterName && instrument.Meter.Scope == server.Services.GetRequiredService<IMeterFactory>())
                    self.EnableMeasurementEvents(instrument);
            },
        };
        listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) =>
        {
            lock (counted)
                counted.Add($"{instrument.Name} {string.Join(' ', tags.ToArray().Select(tag => $"{tag.Key}={tag.Value}"))}");
        });
        listener.Start();

        await server.PostAsync(client, Reviews.Create(Reviews.Orders.Replace(":12", ":0")));

        Assert.Equal(
            ["gitopskafka.webhook.requests operation=CREATE kind=KafkaTopic allowed=False dry_run=False webhook=validate", "gitopskafka.webhook.violations rule=KT-07 severity=deny"],
            counted);
    }

    /// <summary>A review of which the head and the first byte have been sent.</summary>
    private static async Task<SslStream> BeginAsync(WebhookServer server, int length)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(server.Https.Host, server.Https.Port);
        var review = new SslStream(new NetworkStream(socket, ownsSocket: true), leaveInnerStreamOpen: false, (_, certificate, _, _) => certificate?.GetCertHashString() == server.Files.Thumbprint);
        await review.AuthenticateAsClientAsync("webhook");
        await review.WriteAsync(Encoding.ASCII.GetBytes($"POST /validate HTTP/1.1\r\nHost: webhook\r\nContent-Type: application/json\r\nContent-Length: {length}\r\n\r\n{{"));
        return review;
    }

    private static async Task<string> StatusAsync(SslStream review)
    {
        using var reader = new StreamReader(review, leaveOpen: true);
        return (await reader.ReadLineAsync())!.Split(' ')[1];
    }
}
