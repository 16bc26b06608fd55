namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class EventDeltasTests
{
    private static readonly JsonElement LongValue = JsonSerializer.SerializeToElement(new string('x', 350_000));

    [Fact]
    public void Short_deltas_are_unchanged()
    {
        FieldDelta[] deltas = [new("spec.partitions", JsonElement.Parse("3"), JsonElement.Parse("6"))];

        Assert.Equal(deltas, EventDeltas.Of([.. deltas]));
    }

    [Fact]
    public void Secrets_are_redacted() =>
        Assert.Equal(
            "<redacted>",
            Assert
                .Single(
                    EventDeltas.Of([
                        new("spec.config[ssl.key.password]", null, JsonSerializer.SerializeToElement("hunter2")),
                    ])
                )
                .After?.GetString()
        );

    [Fact]
    public void Long_value_is_truncated_and_shows_its_length()
    {
        var result = Assert.Single(EventDeltas.Of([new("data[start.sh]", LongValue, null)]));

        Assert.EndsWith("x… (350002 characters)", result.Before?.GetString());
    }

    /// <summary>The size limit of an event is in bytes, not in characters.</summary>
    [Fact]
    public void Value_with_multibyte_characters_is_truncated_sooner()
    {
        var result = Assert.Single(
            EventDeltas.Of([new("data[start.sh]", null, JsonElement.Parse($"\"{new string('界', 90_000)}\""))])
        );

        Assert.EndsWith("界… (90002 characters)", result.After?.GetString());
    }

    [Fact]
    public void Long_list_of_deltas_is_truncated_to_fit_into_an_event()
    {
        var result = EventDeltas.Of([
            .. Enumerable
                .Range(0, 10_000)
                .Select(number => new FieldDelta(
                    $"spec.template.env[{number}]",
                    null,
                    JsonSerializer.SerializeToElement(new string('y', 400))
                )),
        ]);

        Assert.InRange(result.Sum(delta => delta.ToString().Length), 150_000, 202_000);
        Assert.Equal($"and {10_000 - result.Length + 1} more", result[^1].Path);
    }
}
