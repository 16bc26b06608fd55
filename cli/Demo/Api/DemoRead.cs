using GitOpsKafka.Cli.Simulation.Kubernetes;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>Responds to one get, list or watch request.</summary>
internal sealed class DemoRead(SimulatedKubernetes kubernetes, TimeProvider time, HttpContext context, DemoApiPath path)
{
    private bool IsTable => context.Request.Headers.Accept.ToString().Contains("as=Table", StringComparison.Ordinal);

    public async Task RespondAsync()
    {
        if (path.Name is not null)
        {
            var live = kubernetes.Store.Find(path.Key) ?? throw ApiErrors.NotFound(path.Key);
            await context.SendAsync(Present(live.Object));
        }
        else if (Query("watch") is "true" or "1")
        {
            await WatchAsync();
        }
        else
        {
            await context.SendAsync(Present(await ListAsync()));
        }
    }

    private string Query(string name) => context.Request.Query[name].ToString();

    private async Task<ObjectList> ListAsync()
    {
        var all = await kubernetes.ListAsync(path.Type, path.Namespace, Query("labelSelector"), context.RequestAborted);
        return all with { Items = all.Items.RemoveAll(item => !MatchesFields(item)) };
    }

    private async Task WatchAsync()
    {
        var version = Query("resourceVersion");
        var isStreamedList = Query("sendInitialEvents") == "true";
        if (isStreamedList || version is "" or "0")
        {
            var list = await ListAsync();
            version = list.ResourceVersion;
            foreach (var item in list.Items)
                await SendEventAsync("ADDED", Present(item));
        }

        if (isStreamedList)
        {
            var end = Header(path.Type.Kind, version);
            end["metadata"]!["annotations"] = new JsonObject { ["k8s.io/initial-events-end"] = "true" };
            await SendEventAsync("BOOKMARK", end);
        }

        await context.Response.Body.FlushAsync(context.RequestAborted);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        if (ushort.TryParse(Query("timeoutSeconds"), out var seconds) && seconds > 0)
            stop.CancelAfter(seconds * 1000);
        try
        {
            var changes = kubernetes.WatchAsync(path.Type, path.Namespace, Query("labelSelector"), version, stop.Token);
            await foreach (var change in changes)
            {
                if (change.Object is { } changed && MatchesFields(changed))
                    await SendEventAsync(change.Type.ToString().ToUpperInvariant(), Present(changed));
                else if (change.Object is null && Query("allowWatchBookmarks") == "true")
                    await SendEventAsync("BOOKMARK", Header(path.Type.Kind, change.ResourceVersion));
            }
        }
        catch (KubernetesApiException failure)
        {
            await SendEventAsync("ERROR", DemoResponses.StatusOf(failure, path));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The watch has timed out, or the client has closed it.
        }
    }

    /// <summary>Evaluates the field selector, with which <c>kubectl delete</c> waits for one object.</summary>
    private bool MatchesFields(KubeObject item) =>
        Array.TrueForAll(Query("fieldSelector").Split(',', StringSplitOptions.RemoveEmptyEntries), term =>
        {
            if (term.Split('=', 2) is not [var name, var expected])
                throw ApiErrors.BadRequest($"invalid field selector \"{term}\": expected FIELD=VALUE");
            var actual = item.At(name.TrimEnd('!').Split('.'))?.ToString() ?? "";
            return (actual == expected.TrimStart('=')) != name.EndsWith('!');
        });

    private Task SendEventAsync(string type, JsonObject subject) =>
        context.SendAsync(new JsonObject { ["type"] = type, ["object"] = subject });

    private JsonObject Present(KubeObject item) =>
        IsTable ? DemoTables.Of(path.Type, [item], item.ResourceVersion, time.GetUtcNow()) : item.ToNode();

    private JsonObject Present(ObjectList list)
    {
        if (IsTable)
            return DemoTables.Of(path.Type, list.Items, list.ResourceVersion, time.GetUtcNow());
        var document = Header(path.Type.Kind + "List", list.ResourceVersion);
        document["items"] = new JsonArray([.. list.Items.Select(item => (JsonNode)item.ToNode())]);
        return document;
    }

    private JsonObject Header(string kind, string version) =>
        new()
        {
            ["apiVersion"] = path.Type.ApiVersion,
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["resourceVersion"] = version },
        };
}
