using CsCheck;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class SnapshotChangesTests
{
    private const int Keys = 6;

    [Fact]
    public void Any_two_versions_of_a_branching_history_with_gaps_are_compared_exactly() =>
        Gen.Select(Gen.Int[1, 3], Gen.Int[0, Keys - 1], Gen.Bool, Gen.Int[0, 9])
            .Array[25]
            .Sample(
                steps =>
                {
                    List<ImmutableDictionary<int, object>> versions =
                    [
                        [],
                    ];
                    foreach (var (age, key, isRemoved, chance) in steps)
                    {
                        var previous = versions[Math.Max(0, versions.Count - age)];
                        versions.Add(isRemoved ? previous.Remove(key) : previous.SetItem(key, new object()));
                        if (chance > 0)
                            SnapshotChanges.Record(previous, versions[^1], key);
                    }

                    foreach (
                        var (before, after) in versions.SelectMany(_ => versions, (first, second) => (first, second))
                    )
                    {
                        var expected = Enumerable
                            .Range(0, Keys)
                            .Where(key => before.GetValueOrDefault(key) != after.GetValueOrDefault(key));
                        Assert.Equal(
                            expected,
                            SnapshotChanges.Between(before, after).Select(change => change.Key).Order()
                        );
                    }
                },
                iter: 30
            );
}
