namespace GitOpsKafka.Queries.History.Index;

/// <summary>Numbers distinct values, so that a row can refer to a value in four bytes. Not thread-safe.</summary>
internal sealed class InternTable<T>
    where T : class
{
    private readonly Dictionary<T, int> _numbers = [];
    private readonly List<T> _values = [];

    /// <summary>Returns the value with the number, or null for 0.</summary>
    public T? this[int number] => number == 0 ? null : _values[number - 1];

    /// <summary>Returns the number of the value, which starts at 1. Null has the number 0.</summary>
    public int Intern(T? value)
    {
        if (value is null)
            return 0;
        if (_numbers.TryGetValue(value, out var number))
            return number;
        _values.Add(value);
        return _numbers[value] = _values.Count;
    }

    /// <summary>Evaluates the predicate once for each value. The result is indexed by number, and is false at 0.</summary>
    public bool[] Mask(Func<T, bool> predicate)
    {
        var mask = new bool[_values.Count + 1];
        for (var i = 0; i < _values.Count; i++)
            mask[i + 1] = predicate(_values[i]);
        return mask;
    }
}
