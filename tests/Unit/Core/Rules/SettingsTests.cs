using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class SettingsTests
{
    [Fact]
    public void Control_character_detection_matches_Unicode() =>
        Assert.DoesNotContain(Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code), character =>
            Settings.HasControlCharacter($"a{character}b") != char.IsControl(character)
        );
}
