namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Records every observed status of an object, in order. Thread-safe.</summary>
internal sealed class StatusHistory : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly LivePlatform _platform;
    private readonly ObjectKey _key;
    private readonly Lock _gate = new();
    private readonly List<string> _lines = [];
    private readonly List<string> _contradictions = [];
    private readonly Task _watching;

    private StatusHistory(LivePlatform platform, ObjectKey key)
    {
        (_platform, _key) = (platform, key);
        _watching = Task.Run(WatchAsync);
    }

    /// <summary>
    /// The statuses that are inconsistent: Ready together with Reconciling or Stalled, or an observed generation above
    /// the generation.
    /// </summary>
    public IReadOnlyList<string> Contradictions
    {
        get
        {
            lock (_gate)
                return [.. _contradictions];
        }
    }

    public static StatusHistory Watch(LivePlatform platform, ObjectKey key) => new(platform, key);

    public void AddMarker(string text)
    {
        lock (_gate)
            _lines.Add($"— {text}");
    }

    public void Print(ITestOutputHelper output)
    {
        lock (_gate)
            _lines.ForEach(output.WriteLine);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        _stop.Dispose();
    }

    private async Task WatchAsync()
    {
        try
        {
            var list = await _platform.Api.ListAsync(_key.Type, _key.Namespace, null, _stop.Token);
            await foreach (
                var change in _platform.Api.WatchAsync(
                    _key.Type,
                    _key.Namespace,
                    null,
                    list.ResourceVersion,
                    _stop.Token
                )
            )
            {
                if (change.Object is { } live && live.Key == _key && live.At("status", "conditions") is { } conditions)
                    Add(live, conditions);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The history has been disposed.
        }
    }

    private void Add(KubeObject live, JsonElement conditions)
    {
        var conditionsByType = conditions
            .EnumerateArray()
            .ToDictionary(condition => condition.GetProperty("type").GetString()!, condition => condition);
        var text = string.Join(
            ", ",
            conditionsByType.Values.Select(condition =>
                $"{condition.GetProperty("type").GetString()}={condition.GetProperty("status").GetString()}"
            )
        );
        var line =
            $"generation {live.Generation}, observed {live.At("status", "observedGeneration")}: {text}: "
            + $"{conditionsByType["Ready"].GetProperty("message").GetString()}";
        lock (_gate)
        {
            if (_lines.Count == 0 || _lines[^1] != line)
                _lines.Add(line);
            if (IsTrue("Ready") && (IsTrue("Reconciling") || IsTrue("Stalled")))
                _contradictions.Add(line);
            if (live.At("status", "observedGeneration")?.GetInt64() > live.Generation)
                _contradictions.Add(line);
        }

        bool IsTrue(string type) =>
            conditionsByType.TryGetValue(type, out var condition)
            && condition.GetProperty("status").ValueEquals("True");
    }
}
