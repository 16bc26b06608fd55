using System.Security.Cryptography;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>The random choices of one move. Not thread-safe.</summary>
internal sealed class Dice(int seed)
{
    public Random Random { get; } = new(seed);

    public bool Chance(double probability) => Random.NextDouble() < probability;

    /// <summary>Returns a number from the minimum to the maximum, both inclusive.</summary>
    public int Between(int minimum, int maximum) => Random.Next(minimum, maximum + 1);

    public T OneOf<T>(params ReadOnlySpan<T> choices) => choices[Random.Next(choices.Length)];

    /// <summary>
    /// Picks by a hash of the identity instead of by position. The choice then survives the removal of other
    /// candidates, so a move keeps its target when the minimizer drops an earlier move.
    /// </summary>
    /// <returns>Null if there is no candidate.</returns>
    public T? Pick<T>(IEnumerable<T> candidates, Func<T, string> identity)
        where T : class
    {
        var salt = Random.Next();
        return candidates.MinBy(candidate =>
            BitConverter.ToInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{salt}/{identity(candidate)}")))
        );
    }
}
