namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>
/// Draws cards in random order without replacement, so that every card occurs before any card occurs again. Not
/// thread-safe.
/// </summary>
internal sealed class Deck<T>(IReadOnlyList<T> cards, Random random)
{
    private readonly List<T> _remaining = [];

    /// <summary>
    /// Draws the first card that is allowed. Skipped cards stay on top. If no remaining card is allowed, another
    /// shuffled set is added below them, so at least one of the cards must be allowed.
    /// </summary>
    public T Draw(Predicate<T> isAllowed)
    {
        if (!_remaining.Exists(isAllowed))
        {
            T[] shuffled = [.. cards];
            random.Shuffle(shuffled);
            _remaining.AddRange(shuffled);
        }

        var index = _remaining.FindIndex(isAllowed);
        var card = _remaining[index];
        _remaining.RemoveAt(index);
        return card;
    }

    public T Draw() => Draw(_ => true);
}
