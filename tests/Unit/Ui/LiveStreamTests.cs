using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Ui;
using GitOpsKafka.Ui.Live;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui;

public sealed class LiveStreamTests
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Update_wakes_only_the_viewers_who_may_see_it()
    {
        var updates = new LiveUpdates();
        updates.Publish("KafkaTopic", "payments");
        using var stop = new CancellationTokenSource();

        var hidden = updates.WaitAsync(Viewer.OfNamespaces("streaming"), 0, stop.Token);
        var alreadySeen = updates.WaitAsync(Viewer.Unrestricted, updates.Version, stop.Token);
        var visible = updates.WaitAsync(Viewer.OfNamespaces("payments"), 0, stop.Token);

        Assert.Equal((false, false, true), (hidden.IsCompleted, alreadySeen.IsCompleted, visible.IsCompleted));
        updates.PublishToAll();
        await Task.WhenAll(hidden, alreadySeen).WaitAsync(Deadline);
    }

    [Fact]
    public async Task Changed_resource_causes_an_event_without_data()
    {
        await using var host = await UiTestHost.StartAsync();
        var updates = host.Services.GetRequiredService<LiveUpdates>();
        await updates.WaitAsync(Viewer.Unrestricted, 0, CancellationToken.None).WaitAsync(Deadline);
        using var stream = await ConnectAsync(host);

        await host.ApplyAsync(
            """{"kind": "KafkaTopic", "metadata": {"name": "orders.v1", "namespace": "streaming"}, "spec": {}}"""
        );

        Assert.Equal("event: change", await stream.ReadLineAsync().WaitAsync(Deadline));
        Assert.Equal("data:", await stream.ReadLineAsync().WaitAsync(Deadline));
    }

    [Fact]
    public async Task Stream_ends_when_the_session_expires()
    {
        await using var host = await UiTestHost.StartAsync();
        var expiry = host.Time.GetUtcNow() + LiveStream.HeartbeatInterval * 2;
        host.Viewer = new Viewer([]) { ExpiresAt = expiry };
        using var stream = await ConnectAsync(host);

        await AdvanceUntilEndAsync(host, stream);

        Assert.True(host.Time.GetUtcNow() >= expiry);
    }

    [Fact]
    public async Task Stream_ends_without_another_event_after_the_session_is_revoked()
    {
        await using var host = await UiTestHost.StartAsync();
        var updates = host.Services.GetRequiredService<LiveUpdates>();
        await updates.WaitAsync(Viewer.Unrestricted, 0, CancellationToken.None).WaitAsync(Deadline);
        host.Viewer = Viewer.OfNamespaces("streaming");
        using var stream = await ConnectAsync(host);

        host.Viewer = null;
        updates.Publish("KafkaTopic", "streaming");

        Assert.Equal("", await AdvanceUntilEndAsync(host, stream));
    }

    private static async Task<StreamReader> ConnectAsync(UiTestHost host)
    {
        var stream = new StreamReader(await host.Client.GetStreamAsync(new Uri(Links.Live, UriKind.Relative)));
        Assert.StartsWith("retry:", await stream.ReadLineAsync(), StringComparison.Ordinal);
        Assert.Equal("", await stream.ReadLineAsync());
        return stream;
    }

    /// <returns>The rest of the stream.</returns>
    private static async Task<string> AdvanceUntilEndAsync(UiTestHost host, StreamReader stream)
    {
        var rest = stream.ReadToEndAsync().WaitAsync(Deadline);
        while (await Task.WhenAny(rest, Task.Delay(10)) != rest)
            host.Time.Advance(TimeSpan.FromSeconds(5));
        return await rest;
    }
}
