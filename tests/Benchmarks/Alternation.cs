namespace GitOpsKafka.Benchmarks;

/// <summary>Many short measurements of two rivals by turns, so that both meet the same machine: the speed of a shared one changes by a third within seconds.</summary>
internal static class Alternation
{
    /// <param name="count">Of each.</param>
    public static async Task<(List<T> First, List<T> Second)> MeasureAsync<T>(int count, ConnectionSet first, ConnectionSet second, Func<ConnectionSet, Task<T>> measure)
    {
        var results = (First: new List<T>(), Second: new List<T>());
        while (results.Second.Count < count)
        {
            results.First.Add(await measure(first));
            results.Second.Add(await measure(second));
        }

        return results;
    }
}
