@every
@every(day, monday)
@every("day")
@every(15)
@every(dаy)
@every(day, when="06:00")
@cron
@on("json://a")
@on(settled="10s")
@runs(overlaps="wait")
@runs(by=7)
Scenario: wrong
  Triggers:
  Triggers: every day
  Triggers:
    - each day
    - every day on 06:00
    - when json://a was new
    - every 15
    - when a has settled for ages
    - when " is fired
    - laet: all
    - late:
    -
    and so on
