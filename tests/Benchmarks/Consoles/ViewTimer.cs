namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>Times the requests for views in milliseconds, and checks that each response has its data.</summary>
/// <param name="requests">The number of requests for one median.</param>
internal sealed class ViewTimer(ConsoleProcess console, int requests, CancellationToken cancellationToken)
{
    /// <summary>The slowest of all requests so far.</summary>
    public (string View, double Ms) Slowest { get; private set; } = ("", 0);

    /// <summary>The views that failed or lacked their data, whose times are therefore meaningless.</summary>
    public SortedSet<string> Problems { get; } = new(StringComparer.Ordinal);

    public async Task<double> OnceAsync(MeasuredView view, string user)
    {
        try
        {
            var (body, elapsed) = await console.GetAsync(view.Url, user, cancellationToken);
            if (!body.Contains(view.Expected, StringComparison.Ordinal))
                Problems.Add($"{view.Url} does not show \"{view.Expected}\" to {user}.");
            if (elapsed.TotalMilliseconds > Slowest.Ms)
                Slowest = (view.Name, elapsed.TotalMilliseconds);
            return elapsed.TotalMilliseconds;
        }
        catch (InvalidOperationException failure)
        {
            Problems.Add(failure.Message);
            return 0;
        }
    }

    public async Task<double> MedianAsync(MeasuredView view, string user)
    {
        var times = new List<TimeSpan>();
        for (var i = 0; i < requests; i++)
            times.Add(TimeSpan.FromMilliseconds(await OnceAsync(view, user)));
        return Samples.FromTimes(times).MedianMs;
    }
}
