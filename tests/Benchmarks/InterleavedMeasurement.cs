namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures two servers in many short, alternating rounds, so that both run under the same conditions. The speed of a
/// shared machine varies by a third within seconds.
/// </summary>
internal static class InterleavedMeasurement
{
    /// <param name="rounds">The number of rounds for each server.</param>
    public static async Task<(List<T> First, List<T> Second)> MeasureAsync<T>(
        int rounds,
        ConnectionSet first,
        ConnectionSet second,
        Func<ConnectionSet, Task<T>> measure
    )
    {
        var results = (First: new List<T>(), Second: new List<T>());
        while (results.Second.Count < rounds)
        {
            results.First.Add(await measure(first));
            results.Second.Add(await measure(second));
        }

        return results;
    }
}
