using System.Collections;

namespace GitOpsKafka.Core.Observation;

/// <summary>Compares the views of servers. Pure.</summary>
public static class ViewEquality
{
    /// <summary>Compares dictionaries by their entries, and other values as they define it.</summary>
    public static bool AreEqual(object? first, object? second) =>
        first is IDictionary left && second is IDictionary right && left != right
            ? left.Count == right.Count
                && left.Keys.Cast<object>().All(key => right.Contains(key) && AreEqual(left[key], right[key]))
            : Equals(first, second);
}
